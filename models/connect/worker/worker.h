// A Connect worker in distributed mode: the process. Source: C-WRK, C-HRD, C-TSK; Apache
// Kafka 3.7.0, ConnectDistributed.
#pragma once

#include <vector>

#include "models/connect/worker/herder.h"
#include "models/connect/worker/rest_requests.h"
#include "models/connect/worker/rest_server.h"
#include "models/connect/worker/worker_config.h"
#include "models/connect/worker/worker_environment.h"
#include "sim/node.h"

namespace logquake::connect {

/// Runs a worker until the machine dies: the program of a node. Settings that are wrong end the
/// process with a fact that says why. Everything the worker knows is in Kafka: a restart finds it
/// there.
void run_connect_worker(sim::Node& node, const WorkerSettings& settings);

class Worker {
 public:
  Worker(sim::Node& node, const WorkerSettings& settings, WorkerConfig config,
         std::vector<sim::Address> bootstrap);

  /// Creates internal topics, reads them, then works for ever. Returns only with what went wrong at
  /// start.
  Error run();
  /// Does not block: the herder ends the process when it comes to it.
  void stop_in_order();

 private:
  Status start();

  WorkerEnvironment environment_;
  Herder herder_;
  RestRequests requests_;
  RestServer server_;
};

}  // namespace logquake::connect
