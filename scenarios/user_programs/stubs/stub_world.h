// The HTTP stubs of a run.
#pragma once

#include <memory>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/user_programs/stubs/stub_plan.h"

namespace logquake::scenario {

/// How programs reach the stub: by its name, and by its port on localhost.
Door stub_door(const StubPlan& stub);

/// Adds their nodes and the action `fail-http`.
std::unique_ptr<World> stub_world(const std::vector<StubPlan>& stubs, sim::Simulation& simulation);

}  // namespace logquake::scenario
