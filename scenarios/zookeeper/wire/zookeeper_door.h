// ZooKeeper's client port for real clients, four-letter words included. Source: Z-WP-1 to 14, Z-4L-1.
#pragma once

#include "harness/endpoint/door.h"

namespace logquake::scenario {

Door zookeeper_door(sim::Address server);

}  // namespace logquake::scenario
