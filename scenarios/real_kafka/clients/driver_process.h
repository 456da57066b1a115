// The process of a real client library on a workload's node. drivers/README.md has the protocol.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/errors.h"
#include "scenarios/user_programs/world/running_program.h"

namespace logquake::scenario::real {

/// The arguments of one line. An argument can be null.
class DriverWords {
 public:
  DriverWords() = default;
  /// Reads the part of a line that follows its verb.
  explicit DriverWords(std::string_view encoded);

  DriverWords& add(std::string_view text);
  DriverWords& add(std::int64_t number) { return add(std::to_string(number)); }
  DriverWords& add_bytes(std::optional<Bytes> bytes);

  bool empty() const { return words_.empty(); }
  const std::optional<Bytes>& bytes(std::size_t at) const { return words_.at(at); }
  std::string text(std::size_t at) const;
  std::int64_t number(std::size_t at) const;
  /// Reads a code and a message.
  kafka::Error error(std::size_t at) const;
  std::string encoded() const;

 private:
  std::vector<std::optional<Bytes>> words_;
};

/// It must live as long as the node's tasks.
class DriverProcess {
 public:
  using OnEvent = std::function<void(std::string_view verb, const DriverWords& words)>;

  DriverProcess(sim::Node& node, const ProgramPlan& program, ProgramContext& context,
                ProgramDisk& disk, OnEvent on_event);

  /// Blocks until the reply. Only one task may call.
  kafka::Outcome<DriverWords> call(std::string_view verb, const DriverWords& words = {});
  /// Blocks until the process is gone. The library gets no chance to shut down.
  void kill();

 private:
  void run();
  bool intercept(const ProgramFrame& frame);
  void take_line(std::string_view line);

  sim::Node& node_;
  RunningProgram running_;
  OnEvent on_event_;
  sim::Signal changed_;
  std::optional<std::int32_t> connection_;
  std::string unread_;
  std::optional<kafka::Outcome<DriverWords>> reply_;
  bool has_ended_ = false;
};

}  // namespace logquake::scenario::real
