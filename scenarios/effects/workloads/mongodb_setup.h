// Does for a mongod program what an image's entrypoint does: creates its users and its replica set.
#pragma once

#include "scenarios/user_programs/plan/program_plan.h"
#include "sim/node.h"

namespace logquake::scenario::effects {

/// Whether its `env` has MONGO_REPLICA_SET, or MONGO_1_USER = "DATABASE.USER" and MONGO_1_PASSWORD.
bool needs_mongodb_setup(const ProgramPlan& program);

/// Blocks until the server has them, for at most a minute. An error quotes the server.
Status set_up_mongodb(sim::Node& node, const ProgramPlan& program);

}  // namespace logquake::scenario::effects
