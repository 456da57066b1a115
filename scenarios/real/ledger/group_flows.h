// From each topic to the simulated consumer groups that read it.
#pragma once

#include <vector>

#include "scenarios/common/pipeline.h"
#include "scenarios/real/ledger/topic_fates.h"
#include "scenarios/real/views/group_progress.h"

namespace logquake::scenario::real {

std::vector<report::Flow> group_flows(const Pipeline& pipeline, const TopicFates& topics,
                                      const GroupProgress& progress);

}  // namespace logquake::scenario::real
