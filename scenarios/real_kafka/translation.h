// Turns a run of the models into a scenario that gives the real code the same topics and faults.
#pragma once

#include <cstdint>
#include <string>

#include "harness/run/real_code.h"
#include "scenarios/real_kafka/plan/installed_code.h"

namespace logquake::scenario::real {

/// As in RealCode.
RealTranslation translate(const Scenario& scenario, std::uint64_t seed,
                          const InstalledCode& installed);

}  // namespace logquake::scenario::real
