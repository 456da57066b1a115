// The worker's side of its REST interface: connections come in, requests go to the herder.
// Source: C-HRD-2, C-RST-4; Apache Kafka 3.7.0, RestServer, HerderRequestHandler.
#pragma once

#include <functional>

#include "models/connect/worker/forwarding.h"
#include "models/connect/worker/herder.h"
#include "models/connect/worker/rest.h"
#include "sim/network/connection.h"
#include "sim/node.h"

namespace logquake::connect {

class RestServer {
 public:
  /// Runs within a tick of the herder; may block.
  using Execute = std::function<HttpResponse(const RestRequest&)>;

  /// All are lent for the server's life.
  RestServer(sim::Node& node, Herder& herder, Execute execute);

  /// Takes connections from now on, each on a task of its own. Errors: connect.
  Status listen(std::uint16_t port);

 private:
  void serve(sim::Connection connection);
  HttpResponse answer(const HttpRequest& http);
  HttpResponse write_task_configs(const TaskConfigsRequest& request);
  /// Has the herder do it, and waits for that.
  HttpResponse within_tick(std::function<HttpResponse()> work);

  sim::Node& node_;
  Herder& herder_;
  Execute execute_;
  sim::Listener listener_;
};

}  // namespace logquake::connect
