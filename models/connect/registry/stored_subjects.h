// What a schema registry has on its disk, for observers.
#pragma once

#include "models/connect/registry/subjects.h"
#include "sim/node.h"

namespace logquake::connect {

/// Takes no simulated time, and works while the registry is down. Empty for null.
Subjects stored_subjects(sim::Node* registry);

}  // namespace logquake::connect
