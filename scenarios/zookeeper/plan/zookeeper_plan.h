// What a ZooKeeper scenario says, read: everything that a world is built from.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "models/zookeeper/server_settings.h"
#include "scenarios/zookeeper/plan/ensemble.h"
#include "scenarios/zookeeper/workloads/client_program.h"

namespace logquake::scenario {

/// Some clients that do the same.
struct ClientsPlan {
  std::string type;  // "znodes"
  int clients = 2;
  ClientPlan client;
  std::int64_t keys = 5;  // of "znodes"
  Duration hold = 300ms;  // of locks and "election"
};

struct ZookeeperPlan {
  Ensemble ensemble;
  zookeeper::ServerSettings settings;
  std::vector<ClientsPlan> workloads;
};

/// The names of the clients' nodes: "client-1" ...
std::vector<std::string> client_nodes(const ZookeeperPlan& plan);

}  // namespace logquake::scenario
