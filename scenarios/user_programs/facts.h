// Trace events of users' programs.
#pragma once

#include <string>
#include <string_view>

#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

struct ProgramStarted {
  static constexpr std::string_view kind = "program.started";
  static constexpr sim::Level level = sim::Level::info;
  std::string program{};
  LOGQUAKE_FIELDS(program);
  std::string sentence() const { return format("starts the program {}", program); }
};

struct ProgramOutput {
  static constexpr std::string_view kind = "program.output";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string stream{};  //"stdout" or "stderr"
  std::string line{};
  LOGQUAKE_FIELDS(program, stream, line);
  std::string sentence() const { return format("prints: {}", line); }
};

struct ProgramStopping {
  static constexpr std::string_view kind = "program.stopping";
  static constexpr sim::Level level = sim::Level::info;
  std::string program{};
  LOGQUAKE_FIELDS(program);
  std::string sentence() const { return format("sends SIGTERM to {}", program); }
};

/// Not recorded when a fault kills the process.
struct ProgramExited {
  static constexpr std::string_view kind = "program.exited";
  static constexpr sim::Level level = sim::Level::info;
  std::string program{};
  std::int64_t code = 0;
  bool was_stopped = false;
  LOGQUAKE_FIELDS(program, code, was_stopped);
  std::string sentence() const { return format("{} exits with code {}", program, code); }
};

}  // namespace logquake::scenario
