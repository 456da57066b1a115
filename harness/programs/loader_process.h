// Exchanges frames with a program under the loader.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/programs/loader_child.h"
#include "harness/programs/program_host.h"

namespace logquake::scenario {

class LoaderProcess final : public ProgramProcess {
 public:
  /// Gets the first turn's input, and empties it if the process has had that already.
  using Start = std::function<Result<LoaderChild>(std::vector<ProgramFrame>& input)>;

  LoaderProcess(Start start, int stop_signal)
      : start_(std::move(start)), stop_signal_(stop_signal) {}

  /// Of a child that is between two turns.
  LoaderProcess(LoaderChild child, int stop_signal)
      : stop_signal_(stop_signal), child_(std::move(child)) {}

  std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>& input) override;

  /// These need at least one successful turn.
  LoaderChild& child() { return child_.value(); }
  LoaderChild release() { return std::move(child_).value(); }

 private:
  void send(const std::vector<ProgramFrame>& frames);
  bool receive(ProgramFrame& frame);
  bool read(char* to, std::size_t size);
  std::string cause_of_death();

  static constexpr std::int64_t turns_per_reaping = 32;

  Start start_;
  int stop_signal_;
  std::optional<LoaderChild> child_;
  std::int64_t turns_ = 0;
  int processor_ = -1;  // to which its processes are pinned
  int killed_by_ = 0;   // a signal from outside
  std::string outgoing_;
  std::array<char, 1 << 16> incoming_{};
  std::string_view unread_;  // of incoming_
  bool is_garbled_ = false;
};

}  // namespace logquake::scenario
