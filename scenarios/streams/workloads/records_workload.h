// The producer of the workload "records".
#pragma once

#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

void feed(sim::Node& node, const RecordsWorkload& load, Progress& progress);

}  // namespace logquake::scenario
