// A node of RabbitMQ. Classic queues live on one node each; the definitions and all quorum queues
// are one Raft group of all nodes.
#pragma once

#include <string>
#include <vector>

#include "models/queue/rules/definitions.h"
#include "sim/node.h"

namespace logquake::queue {

struct ServerSettings {
  std::vector<std::string> nodes{};  // all of the cluster
  Definitions definitions{};         // that each loads at its start
  Duration consumer_timeout = 30min;
  Duration net_ticktime = 60s;
};

sim::Program server(ServerSettings settings);

}  // namespace logquake::queue
