// Turns the output of one process into trace events and assertions.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/user_programs/plan/program_plan.h"
#include "sim/node.h"

namespace logquake::scenario {

class ProgramConsole {
 public:
  ProgramConsole(sim::Node& node, const ProgramPlan& program) : node_(node), program_(program) {}

  /// Errors: invalid_argument for a malformed assertion.
  Status write(bool is_stderr, std::string_view bytes);
  /// Ends the lines that have no line break yet.
  Status flush();
  /// The line that most likely says why the process exits.
  const std::string& last_line() const { return last_line_; }

 private:
  Status end_line(bool is_stderr);

  sim::Node& node_;
  const ProgramPlan& program_;
  std::array<std::string, 2> unfinished_;
  std::string last_line_;
  std::optional<Instant> error_printed_;
};

}  // namespace logquake::scenario
