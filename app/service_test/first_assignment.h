// Attacks each consumer on an input's path before its group has committed an offset.
#pragma once

#include "app/service_test/attack_log.h"

namespace logquake::scenario::service_test {

/// `calm` is the run of `reference` from which `attacks` has its steps.
void attack_first_assignments(AttackLog& log, const Attacks& attacks, const Trial& reference,
                              const Observation& calm);

}  // namespace logquake::scenario::service_test
