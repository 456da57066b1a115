// The parts of a scenario that need the modelled databases.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/document/value.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario::real_database {

struct ModelNeed {
  Place place;
  std::string what;  // "a [[replica]]"
  std::string remedy = "remove it";
};

/// The first part, other than faults and checkers, that cannot run with real databases.
std::optional<ModelNeed> first_model_need(const Value& document,
                                          const PlannedConnectors& connectors);

/// Whether only the model of a database records trace events of that kind.
bool is_model_event(std::string_view kind);

}  // namespace logquake::scenario::real_database
