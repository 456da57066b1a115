#include "models/database/statement_faults.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::database {
namespace {

struct StatementFaultsLink {
  static constexpr bool is_selective = true;
  std::shared_ptr<StatementFaults> faults = std::make_shared<StatementFaults>();
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

}  // namespace

std::optional<StatementFault> read_statement_fault(std::string_view argument) {
  const std::string client(argument.substr(0, argument.find(' ')));
  const auto rest = argument.substr(client.size());
  if (client.empty() || (!rest.empty() && rest != " error=lock-timeout")) return std::nullopt;
  return StatementFault{client, rest.empty() ? Conflict::usual : Conflict::lock_timeout};
}

std::shared_ptr<StatementFaults> StatementFaults::of(sim::Simulation& simulation) {
  return sim::SharedView<StatementFaultsLink>().fed_by(simulation.trace())->faults;
}

void StatementFaults::install(sim::Simulation& simulation) {
  const auto faults = of(simulation);
  auto& injector = simulation.injector();
  injector.add_action(
      std::string(fail_statement_action), [faults, &injector](std::string_view argument) -> Status {
        const auto fault = read_statement_fault(argument);
        if (!fault)
          return Error{ErrorCode::invalid_argument,
                       format(R"(expected "COPY [error=lock-timeout]", found "{}")", argument)};
        // The injector logs a step just before it calls the step's action.
        faults->armed_.push_back({*fault, injector.struck().back()});
        return {};
      });
  injector.on_heal([faults, &simulation] {
    for (const auto& [fault, step] : std::exchange(faults->armed_, {}))
      simulation.record(
          sim::FaultMissed{step.step, format("{} {}", fail_statement_action, fault.client),
                           "it changed no row on a simulated database server"},
          step.id);
  });
}

std::optional<Conflict> StatementFaults::take(std::string_view client) {
  const auto found = std::ranges::find_if(
      armed_, [client](const Armed& each) { return each.fault.client == client; });
  if (found == armed_.end()) return std::nullopt;
  const auto conflict = found->fault.conflict;
  armed_.erase(found);
  return conflict;
}

}  // namespace logquake::database
