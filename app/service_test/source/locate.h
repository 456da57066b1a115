// Gives steps and findings their source lines, from further runs. The tested runs stay unmodified.
#pragma once

#include "app/service_test/attack_log.h"

namespace logquake::scenario::service_test {

/// For the findings of the input that is being attacked, if it has any.
void locate_findings(AttackLog& log, const Attacks& attacks, const Trial& reference);

}  // namespace logquake::scenario::service_test
