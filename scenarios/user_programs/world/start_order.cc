#include "scenarios/user_programs/world/start_order.h"

#include <algorithm>

#include "sim/base/phrase.h"

namespace logquake::scenario {

void StartOrder::exited(const std::string& machine, bool has_succeeded, bool is_restarted) {
  if (has_succeeded) succeeded_.insert(machine);
  if (!is_restarted) finished_.insert(machine);
}

StartOrder::Wait StartOrder::wait_of(const ProgramPlan& program) const {
  for (const auto& name : program.after) {
    const auto& earlier = *std::ranges::find(programs_, name, &ProgramPlan::name);
    // The first of a chain is the one to name.
    if (auto wait = wait_of(earlier); !wait.text.empty()) return wait;
    for (const auto& machine : earlier.machines) {
      if (const auto missing = missing_of(earlier, machine); !missing.empty())
        return {Phrase("{} to {}", machine, missing), finished_.contains(machine)};
    }
  }
  return {};
}

Phrase StartOrder::missing_of(const ProgramPlan& program, const std::string& machine) const {
  if (succeeded_.contains(machine)) return {};
  const auto opened = ports_.find(machine);
  for (const auto& [outer, port] : program.ports) {
    if (opened == ports_.end() || !opened->second.contains(port))
      return Phrase("listen on port {}", port);
  }
  return opened == ports_.end() ? Phrase("listen on a port or exit with 0") : "";
}

}  // namespace logquake::scenario
