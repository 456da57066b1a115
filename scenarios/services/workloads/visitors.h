// Who comes to the services from outside: callers, devices, and in the end the auditor.
#pragma once

#include <functional>

#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario {

void make_requests(sim::Node& node, const RequestsWorkload& load,
                   const services::Surroundings& around, Progress& progress);

/// Once `is_last_round` holds it connects once more, and returns when it has what it missed.
void hold_device(sim::Node& node, const DeviceWorkload& load, const services::Surroundings& around,
                 const std::function<bool()>& is_last_round, Progress& progress);

/// States what each source holds.
void audit(sim::Node& node, const AppsPlan& plan, bool reads_committed, Progress& progress);

}  // namespace logquake::scenario
