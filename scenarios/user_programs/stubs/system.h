// [[stub]]: built-in HTTP services that users' programs call.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

/// It must precede programs_system(), whose `hosts` may name a stub's node.
System stubs_system();

}  // namespace logquake::scenario
