// Holds one input at each of its steps while a second one runs, on one copy and on two.
#pragma once

#include "app/service_test/attack_log.h"

namespace logquake::scenario::service_test {

/// `calm` is the run of `reference` from which `attacks` has its steps.
void attack_with_races(AttackLog& log, const Attacks& attacks, const Trial& reference,
                       const Observation& calm);

}  // namespace logquake::scenario::service_test
