// Where real clients come into a Kafka platform.
#pragma once

#include <vector>

#include "harness/serve/endpoint/door.h"
#include "models/cluster.h"

namespace logquake::scenario {

/// One for each server.
std::vector<Door> doors_of(const Cluster& cluster);

}  // namespace logquake::scenario
