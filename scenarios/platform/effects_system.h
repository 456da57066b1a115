// The learnt effects of a service's inputs. scenarios/effects defines it, because it reads the platform's ledger.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

/// It must follow programs_system().
System effects_system();

}  // namespace logquake::scenario
