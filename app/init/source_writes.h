// Workloads for the source tables of a scenario, derived from their schemas.
#pragma once

#include <vector>

#include "harness/scenario/scenario.h"

namespace logquake::scenario::init {

/// Returns a [[workload]] that inserts, updates and deletes for each table which a connector reads. A
/// table into which no row can be inserted gets none.
std::vector<Value> writes_to_sources(const Scenario& scenario);

}  // namespace logquake::scenario::init
