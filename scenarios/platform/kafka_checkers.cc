#include "scenarios/platform/kafka_checkers.h"

#include "scenarios/connect/checkers/catalog.h"
#include "scenarios/database/checkers/catalog.h"
#include "scenarios/kafka/checkers/catalog.h"
#include "scenarios/platform/ledger/ledger.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::vector<Choice> kafka_checkers() {
  std::vector<Choice> choices;
  kafka_checker_table().list(choices);
  database_checker_table().list(choices);
  connect_checker_table().list(choices);
  choices.push_back(
      {std::string(ledger::leads_to_name),
       "every acknowledged record or row of `from` is in `to`, and `to` has nothing else",
       ledger::leads_to_keys()});
  return choices;
}

std::vector<CheckerFactory> standing_checkers(const KafkaPlan& plan) {
  std::vector<CheckerFactory> factories;
  kafka_checker_table().add_defaults(plan, factories);
  database_checker_table().add_defaults(plan, factories);
  connect_checker_table().add_defaults(plan, factories);
  return factories;
}

std::optional<CheckerFactory> read_checker(const std::string& name, TableReader& parameters,
                                           KafkaPlan& plan) {
  if (name == ledger::leads_to_name) {
    plan.leads_to.push_back(ledger::read_leads_to(parameters, ledger::database_names(plan)));
    return ledger::leads_to_checker(plan.leads_to.size() - 1);
  }
  if (auto made = kafka_checker_table().read(name, parameters, plan)) return made;
  if (auto made = database_checker_table().read(name, parameters, plan)) return made;
  if (auto made = connect_checker_table().read(name, parameters, plan)) return made;
  parameters.fail("checker", format("\"{}\" has nothing to check: expected the [cluster], "
                                    "[[database]] or [connect] that it applies to",
                                    name));
  return std::nullopt;
}

}  // namespace logquake::scenario
