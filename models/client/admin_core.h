// What all calls of the admin client share: how they find whom to ask, and how long they try.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/client/cluster_client.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/metadata.h"
#include "sim/base/format.h"

namespace logquake::kafka {

class AdminCore {
 public:
  AdminCore(sim::Node& node, const ClientConfig& config) : cluster_(node, config) {}

  /// Repeats `attempt` while it fails with what can be retried, for default.api.timeout.ms.
  template <class Attempt>
  auto persist(std::string_view deed, Attempt attempt) -> decltype(attempt()) {
    auto& node = cluster_.node();
    const auto deadline = deadline_after(node.now(), cluster_.config().default_api_timeout);
    while (true) {
      auto result = attempt();
      if (result || !is_worth_retrying(result.error().code)) return result;
      if (node.now() + cluster_.config().retry_backoff >= deadline) {
        return kafka::Error{ErrorCode::request_timed_out,
                            format("{}: {}", deed, to_string(result.error()))};
      }
      node.sleep_for(cluster_.config().retry_backoff);
    }
  }

  /// Sends to the controller, which metadata names anew before each attempt.
  template <class Request>
  Outcome<typename Request::Response> ask_controller(const Request& request) {
    if (auto refreshed = cluster_.refresh(); !refreshed) return refreshed.error();
    return cluster_.call_controller(request);
  }
  Outcome<MetadataResponse> metadata(std::optional<std::vector<MetadataRequestTopic>> topics) {
    return cluster_.call_any(MetadataRequest{std::move(topics), false});
  }
  /// Sends to one broker, whose address metadata names anew.
  template <class Request>
  Outcome<typename Request::Response> ask_broker(BrokerId broker, const Request& request) {
    if (auto refreshed = cluster_.refresh(); !refreshed) return refreshed.error();
    auto* to = cluster_.connection(broker);
    if (to == nullptr)
      return kafka::Error{ErrorCode::network_exception, format("broker {} is not there", broker)};
    auto answer = to->call(request, cluster_.config().request_timeout);
    if (!answer) return client_error(answer.error());
    return std::move(*answer);
  }
  /// Errors: LEADER_NOT_AVAILABLE, UNKNOWN_TOPIC_OR_PARTITION.
  Outcome<BrokerId> leader_of(const TopicPartition& partition) {
    const auto answer = metadata(std::vector<MetadataRequestTopic>{{partition.topic}});
    if (!answer) return answer.error();
    for (const auto& topic : answer->topics) {
      for (const auto& known : topic.partitions) {
        if (known.partition_index != partition.partition) continue;
        if (known.leader_id != no_broker) return known.leader_id;
        return kafka::Error{ErrorCode::leader_not_available, to_string(partition)};
      }
    }
    return kafka::Error{ErrorCode::unknown_topic_or_partition, to_string(partition)};
  }
  /// Sends to whoever coordinates the group.
  template <class Request>
  Outcome<typename Request::Response> ask_coordinator(const std::string& group,
                                                      const Request& request) {
    const auto found = cluster_.call_any(FindCoordinatorRequest{.key = group});
    if (!found) return found.error();
    if (found->error_code != ErrorCode::none) return kafka::Error{found->error_code, group};
    return ask_broker(found->node_id, request);
  }
  ClusterClient& cluster() { return cluster_; }

 private:
  // What the admin client itself sends again; other errors are the caller's to judge.
  static bool is_worth_retrying(ErrorCode code) {
    switch (code) {
      case ErrorCode::coordinator_load_in_progress:
      case ErrorCode::coordinator_not_available:
      case ErrorCode::leader_not_available:
      case ErrorCode::network_exception:
      case ErrorCode::not_controller:
      case ErrorCode::not_coordinator:
      case ErrorCode::not_leader_or_follower:
        return true;
      default:
        return false;
    }
  }
  ClusterClient cluster_;
};

inline Outcome<> outcome_of(ErrorCode code, const std::optional<std::string>& message,
                            const std::string& deed) {
  if (code == ErrorCode::none) return {};
  return kafka::Error{code, message.value_or(deed)};
}

}  // namespace logquake::kafka
