#include "models/connect/worker/forwarding.h"

#include "sim/base/text.h"

namespace logquake::connect {
namespace {

constexpr Duration forwarding_timeout = 90s;

sim::Address address_of_worker(std::string_view worker) {
  const auto colon = worker.rfind(':');
  return {std::string(worker.substr(0, colon)),
          parse_number<std::uint16_t>(worker.substr(colon + 1)).value_or(0)};
}

/// A worker that advertises localhost is, to every other, that other itself.
sim::Address seen_from(const sim::Node& node, std::string_view worker) {
  sim::Address address = address_of_worker(worker);
  if (address.host == "localhost" || address.host == "127.0.0.1") address.host = node.name();
  return address;
}

template <class Request>
bool leader_accepts(sim::Node& node, const std::string& leader, const Request& request) {
  if (leader.empty()) return false;
  auto connection = node.connect(seen_from(node, leader), forwarding_timeout);
  if (!connection.ok() || !connection->send(request).ok()) return false;
  const auto answer = connection->receive(forwarding_timeout);
  return answer.ok() && answer->as<HttpResponse>()->status < 300;
}

}  // namespace

bool send_task_configs(sim::Node& node, const std::string& leader,
                       const TaskConfigsRequest& request) {
  return leader_accepts(node, leader, request);
}

Status request_fencing(sim::Node& node, const std::string& leader, const FenceRequest& request) {
  if (leader_accepts(node, leader, request)) return {};
  return connect_error(std::string(fencing_failed) + "the leader did not confirm it");
}

std::optional<std::string> responsible_for(const RestRequest& request, const WorkerGroup& group,
                                           const ConfigFold& fold) {
  const auto leader = group.is_leader() ? std::nullopt : std::optional(group.leader());
  // Only the leader knows who has what.
  const auto owner = [&](const TaskId& job) -> std::optional<std::string> {
    if (!configured_work(fold).contains(job) || group.work().contains(job)) return std::nullopt;
    return leader ? leader : group.owner_of(job);
  };
  switch (request.call) {
    case RestCall::create:
    case RestCall::put_config:
    case RestCall::remove:
    case RestCall::stop:
    case RestCall::alter_offsets:
    case RestCall::reset_offsets:
      return leader;
    case RestCall::restart:
      return request.include_tasks || request.only_failed ? leader
                                                          : owner(connector_job(request.connector));
    case RestCall::restart_task:
      return owner({request.connector, request.task});
    default:
      return std::nullopt;
  }
}

HttpResponse forward(sim::Node& node, const std::string& worker, HttpRequest request) {
  if (request.path.ends_with("forward=false")) {
    return error_response(
        {ErrorCode::rebalance,
         "Cannot complete request because of a conflicting operation (e.g. worker rebalance)"});
  }
  if (worker.empty()) {
    return error_response({ErrorCode::rebalance,
                           "Cannot complete request momentarily due to no known leader URL, likely "
                           "because a rebalance was underway."});
  }
  if (request.path.ends_with("forward=true")) {
    request.path.replace(request.path.rfind('=') + 1, std::string::npos, "false");
  } else {
    request.path += request.path.find('?') == std::string::npos ? "?forward=true" : "&forward=true";
  }
  auto answer = call_rest(node, seen_from(node, worker), request, forwarding_timeout);
  if (answer.ok()) return std::move(answer).value();
  return error_response({ErrorCode::internal,
                         "IO Error trying to forward REST request: " + to_string(answer.error())});
}

}  // namespace logquake::connect
