#include "models/connect/worker/rest_server.h"

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "models/connect/data/json.h"
#include "models/connect/facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {
namespace {

constexpr Duration request_timeout = 90s;  // C-RST-4

/// These read what the worker has at hand, also while it rebalances.
bool is_answered_at_once(RestCall call) {
  using enum RestCall;
  return contains(std::array{root, plugins, list, status, task_status, topics, reset_topics,
                             plugin_settings, validate, loggers, set_logger},
                  call);
}

bool needs_settled_group(RestCall call) {  // C-RST-3
  using enum RestCall;
  return contains(std::array{info, config, tasks, tasks_config, restart, restart_task}, call);
}

/// The "message" of an error body, for the fact.
std::string message_of(const HttpResponse& response) {
  if (response.status < 400) return {};
  const auto body = parse_json(response.body);
  const Json* message = body.ok() ? body->find("message") : nullptr;
  return message == nullptr || message->text() == nullptr ? response.body : *message->text();
}

}  // namespace

RestServer::RestServer(sim::Node& node, Herder& herder, Execute execute)
    : node_(node), herder_(herder), execute_(std::move(execute)) {}

Status RestServer::listen(std::uint16_t port) {
  auto listener = node_.listen(port);
  if (!listener.ok()) return Error{ErrorCode::connect, to_string(listener.error())};
  listener_ = std::move(listener).value();
  node_.spawn("REST listener", [this] {
    for (std::int64_t number = 0;; ++number) {
      auto accepted = listener_.accept();
      if (!accepted.ok()) return;
      // Shared, because tasks are copyable functions and connections are not.
      const auto connection = std::make_shared<sim::Connection>(std::move(accepted).value());
      node_.spawn(format("REST request {}", number),
                  [this, connection] { serve(std::move(*connection)); });
    }
  });
  return {};
}

void RestServer::serve(sim::Connection connection) {
  for (;;) {
    const auto received = connection.receive(sim::forever);
    if (!received.ok()) return;
    if (const auto* configs = received->as<TaskConfigsRequest>()) {
      (void)connection.send(write_task_configs(*configs));  // or else it comes again
      return;
    }
    if (const auto* fence = received->as<FenceRequest>()) {
      const Status fenced = herder_.fence_as_leader(fence->connector);
      (void)connection.send(fenced ? HttpResponse{204, {}, {}} : error_response(fenced.error()));
      return;
    }
    const auto* request = received->as<HttpRequest>();
    if (request == nullptr) return;
    HttpResponse response = answer(*request);
    RequestAnswered fact;
    fact.method = request->method;
    fact.path = request->path;
    fact.status = response.status;
    fact.message = message_of(response);
    node_.record(fact);
    if (auto sent = connection.send(std::move(response)); !sent.ok()) return;
  }
}

HttpResponse RestServer::answer(const HttpRequest& http) {
  const auto request = route(http);
  if (!request.ok()) return error_response(request.error());
  if (herder_.group() != nullptr && is_answered_at_once(request->call))
    return execute_(request.value());
  constexpr std::int32_t elsewhere = 307;  // never leaves this function
  HttpResponse response = within_tick([this, call = request.value()] {
    // Only now: a worker that is still starting has no group yet.
    const WorkerGroup* group = herder_.group();
    if (group == nullptr) return execute_(call);
    if (herder_.expects_rebalance() && needs_settled_group(call.call)) {
      return error_response({ErrorCode::rebalance,
                             "Cannot complete request momentarily due to stale configuration "
                             "(typically caused by a concurrent config change)"});
    }
    const auto other = responsible_for(call, *group, herder_.fold());
    return other ? HttpResponse{elsewhere, *other, {}} : execute_(call);
  });
  return response.status == elsewhere ? forward(node_, response.location, http) : response;
}

HttpResponse RestServer::write_task_configs(const TaskConfigsRequest& request) {
  return within_tick([this, request] {
    if (!herder_.group()->is_leader())
      return error_response(
          {ErrorCode::rebalance, "Only the leader may write task configurations."});
    if (!herder_.fold().contains(request.connector))
      return error_response(
          {ErrorCode::not_found, format("Connector {} not found", request.connector)});
    const Status written = herder_.configs().put_tasks(request.connector, request.configs);
    return written.ok() ? HttpResponse{204, {}, {}} : error_response(written.error());
  });
}

HttpResponse RestServer::within_tick(std::function<HttpResponse()> work) {
  struct Pending {
    explicit Pending(sim::Node& node) : answered(node, "the answer to a REST request") {}
    sim::Signal answered;
    std::optional<HttpResponse> response;
  };
  // Shared: the tick may come to it after we gave up.
  const auto pending = std::make_shared<Pending>(node_);
  herder_.later(Duration::zero(), [this, pending, work = std::move(work), cause = node_.cause()] {
    node_.set_cause(cause);
    pending->response = work();
    pending->answered.notify_all();
  });
  if (!pending->answered.wait_until([&pending] { return pending->response.has_value(); },
                                    request_timeout)) {
    return error_response(
        {ErrorCode::internal,
         format("Request timed out. The worker is currently {}.", herder_.stage())});
  }
  return *pending->response;
}

}  // namespace logquake::connect
