// The errors and lock waits of database servers, and the lag of MariaDB's replicas.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> database_monitor(sim::Trace& trace, const KafkaPlan& plan);

}  // namespace logquake::scenario
