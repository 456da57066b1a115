// What `logquake check` finds out before a run: a scenario's statements, connectors, topics and
// faults, tried against the initial state.
#pragma once

#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

/// Tells what would fail or do nothing in every run, with its place in `document`, which `plan` was
/// read from. `databases` are as their scripts have made them; the load's statements are executed
/// there. Nothing is simulated.
void rehearse(const KafkaPlan& plan, const PlannedConnectors& planned, const Value& document,
              DatabaseTrial& databases, Problems& problems, const Pipeline* pipeline = nullptr);

}  // namespace logquake::scenario
