// The platform of a run in which brokers, Connect workers or both are the real code.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/real_kafka/plan/real_plan.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::real {

/// `skipped_checkers` are listed as not checked. All arguments must outlive the world.
/// `client_failure` is null without real clients.
std::unique_ptr<ServersWorld> real_world(sim::Simulation& simulation, const RealPlan& real,
                                         const SharedSetup& setup,
                                         const std::vector<ProgramPlan>& programs,
                                         const std::set<std::string>& skipped_checkers,
                                         std::shared_ptr<const Phrase> client_failure);

}  // namespace logquake::scenario::real
