// Whether `confirm` repeats a run with the real databases.
#pragma once

#include <set>
#include <string>

#include "harness/run/real_code.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario::real_database {

/// Makes the databases of `result.document` real if a fault has struck one, and lists them as real or
/// as modelled. Call it when Connect's runtime is decided.
void translate_databases(const PlannedConnectors& connectors,
                         const std::set<std::string>& struck_nodes, RealTranslation& result);

}  // namespace logquake::scenario::real_database
