// What every part of a worker is given.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/connector.h"
#include "models/connect/worker/worker_config.h"
#include "sim/node.h"

namespace logquake::connect {

/// Lent to all parts of a worker for its life.
struct WorkerEnvironment {
  sim::Node& node;
  Resolver resolve;  // where a connector's database stands
  DriverSettings driver;
  WorkerConfig config;
  std::vector<sim::Address> bootstrap;  // the brokers
  std::string worker_id;                // "connect-1:8083"
  std::string kafka_cluster_id{};       // empty until the worker has found its brokers
  std::optional<std::vector<std::string>> standalone_connectors{};
  std::int32_t fencing_timeout_ms = 1;
  std::shared_ptr<const std::set<std::string>> new_sources{};
};

}  // namespace logquake::connect
