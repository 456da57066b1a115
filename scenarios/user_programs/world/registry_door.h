// The schema registry as programs reach it.
#pragma once

#include "harness/endpoint/door.h"

namespace logquake::scenario {

/// Hangs up on a request that is clearly meant for another service on the same port.
Door registry_door_for_programs();

}  // namespace logquake::scenario
