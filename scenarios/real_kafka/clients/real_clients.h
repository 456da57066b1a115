// Gives the workloads with runtime = "real" their real libraries.
#pragma once

#include <memory>

#include "scenarios/common/system.h"
#include "scenarios/real_kafka/plan/installed_code.h"

namespace logquake::scenario::real {

/// Call it before the workloads start. The result says why the run cannot be judged, and is empty
/// while it can.
std::shared_ptr<const Phrase> provide_real_clients(sim::Simulation& simulation,
                                                   const SharedSetup& setup,
                                                   const Releases& releases);

}  // namespace logquake::scenario::real
