// The action `fail-statement`: a write fails on a live connection, as after a conflict with another transaction.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::database {

inline constexpr std::string_view fail_statement_action = "fail-statement";

enum class Conflict : std::uint8_t {
  usual,  // a serialization failure where the isolation level has them, and otherwise a deadlock
  lock_timeout
};

struct StatementFault {
  std::string client{};  // a node
  Conflict conflict = Conflict::usual;
};

/// Reads "billing-1" and "billing-1 error=lock-timeout". Returns nothing for any other form.
std::optional<StatementFault> read_statement_fault(std::string_view argument);

/// The faults that wait for their statement. All database servers of a run share them.
class StatementFaults {
 public:
  static std::shared_ptr<StatementFaults> of(sim::Simulation& simulation);
  /// Registers the action. Healing reports and ends the faults that have hit nothing.
  static void install(sim::Simulation& simulation);

  /// A server calls it after each statement of that client that has changed a row.
  std::optional<Conflict> take(std::string_view client);

 private:
  struct Armed {
    StatementFault fault;
    sim::StruckFault step;
  };

  std::vector<Armed> armed_;
};

}  // namespace logquake::database
