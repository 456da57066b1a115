// Verdicts about users' programs from their traffic with brokers and databases.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/kafka/plan/cluster_plan.h"
#include "scenarios/kafka/world/family.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

using ProgramTrafficFacts = traffic::Facts;

/// The same doors, whose interpreters also record the events of facts.h. A connection counts as open
/// until its interpreter is destroyed.
std::vector<Door> observed_doors(std::vector<Door> doors);

/// Does nothing without programs. Of `root` it reads `settle` and which checkers are expected. Its
/// world must come after the platform and the programs: it starts to wait when they have settled.
std::unique_ptr<Family> program_traffic_family(const TableReader& root,
                                               const std::vector<ProgramPlan>& programs,
                                               const ClusterPlan& plan);

std::vector<Choice> program_traffic_checkers();

}  // namespace logquake::scenario
