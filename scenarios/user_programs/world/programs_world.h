// The programs of a run, and their HTTP clients.
#pragma once

#include <memory>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/user_programs/workloads/http_workload.h"

namespace logquake::scenario {

/// Its dead_ends() is not empty once a program cannot be simulated, and then stands for everything else that is pending.
std::unique_ptr<World> programs_world(const std::vector<ProgramPlan>& programs,
                                      const std::vector<HttpWorkload>& requests,
                                      std::vector<Door> doors, std::optional<TlsFiles> tls,
                                      Duration start_patience, Platform& platform);

}  // namespace logquake::scenario
