// Where the processes of users' programs come from: this computer, or a journal.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "loader/protocol.h"

namespace logquake::scenario {

struct ProgramFrame {
  loader::FrameKind kind{};
  std::int32_t id = 0;
  std::int64_t at = 0;
  std::int64_t value = 0;
  std::string bytes{};
  bool operator==(const ProgramFrame&) const = default;
};

struct ProgramLaunch {
  std::string machine;  // its host name; launches of one machine share /data
  std::vector<std::string> command;
  std::string directory;                             // the working directory, absolute
  std::map<std::string, std::string> environment{};  // on top of a fixed one
  std::map<std::string, std::uint32_t> hosts{};      // IPv4 addresses by name, `machine` included
  std::uint64_t seed = 0;
};

/// One process, which is killed when this is destroyed.
class ProgramProcess {
 public:
  virtual ~ProgramProcess() = default;
  /// Hands over frames that end with `go`, and returns the program's turn. Simulated time stands still meanwhile. Every error, also one of the launch, is a `failure` frame.
  virtual std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>& input) = 0;
};

/// One for each run. It must outlive its processes.
class ProgramHost {
 public:
  virtual ~ProgramHost() = default;
  virtual std::unique_ptr<ProgramProcess> start(const ProgramLaunch& launch) = 0;
};

}  // namespace logquake::scenario
