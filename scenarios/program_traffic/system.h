// Verdicts about users' programs from their traffic with brokers and databases.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

using ProgramTrafficFacts = traffic::Facts;

/// The same doors, whose interpreters also record the events of facts.h. A connection counts as open
/// until its interpreter is destroyed.
std::vector<Door> observed_doors(std::vector<Door> doors);

/// It must follow programs_system(): its world starts to wait when the programs have settled.
System program_traffic_system();

}  // namespace logquake::scenario
