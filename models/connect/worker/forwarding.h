// Requests that go from one worker to another. Source: C-RST-2, 3, 30, C-HRD-5; Apache Kafka 3.7.0,
// HerderRequestHandler.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/connect/worker/rest.h"
#include "models/connect/worker/worker_group.h"

namespace logquake::connect {

/// POST /connectors/NAME/tasks, which no user can sign.
struct TaskConfigsRequest {
  std::string connector;
  std::vector<Properties> configs;

  template <class Io>
  void io(Io& io) {
    io("connector", connector);
  }
};

/// Blocks. Whether the leader, "connect-1:8083", has written them.
bool send_task_configs(sim::Node& node, const std::string& leader,
                       const TaskConfigsRequest& request);

/// PUT /connectors/NAME/fence, which no user can sign.
struct FenceRequest {
  std::string connector;
  template <class Io>
  void io(Io& io) {
    io("connector", connector);
  }
};

/// Blocks until the leader has fenced the connector's earlier tasks. Errors: connect.
Status request_fencing(sim::Node& node, const std::string& leader, const FenceRequest& request);

/// The worker that is to execute the request in this one's place; empty where nobody is known who
/// could. Nothing where it is this one's to do.
std::optional<std::string> responsible_for(const RestRequest& request, const WorkerGroup& group,
                                           const ConfigFold& fold);

/// Blocks for that worker's answer. A request is forwarded twice at most.
HttpResponse forward(sim::Node& node, const std::string& worker, HttpRequest request);

}  // namespace logquake::connect
