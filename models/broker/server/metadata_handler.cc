#include "models/broker/server/metadata_handler.h"

#include <set>
#include <string_view>
#include <utility>

#include "models/broker/metadata/size_limits.h"

namespace logquake::kafka {

MetadataHandler::MetadataHandler(const BrokerConfig& config, const MetadataImage& metadata,
                                 TopicCreation& creation, std::string cluster_id)
    : config_(config),
      metadata_(metadata),
      creation_(creation),
      cluster_id_(std::move(cluster_id)) {}

MetadataTopic MetadataHandler::known(const std::string& name,
                                     const MetadataImage::Topic& topic) const {
  MetadataTopic answer;
  answer.name = name;
  answer.topic_id = topic.id;
  answer.is_internal = is_internal(name);
  for (const auto& [index, partition] : topic.partitions) {
    MetadataPartition entry;
    entry.partition_index = index;
    entry.leader_epoch = partition.leader_epoch;
    entry.replica_nodes = partition.replicas;
    entry.isr_nodes = partition.isr;
    for (const BrokerId replica : partition.replicas) {
      if (!metadata_.is_alive(replica) ||
          std::ranges::find(partition.offline, replica) != partition.offline.end())
        entry.offline_replicas.push_back(replica);
    }
    if (metadata_.is_alive(partition.leader)) {
      entry.leader_id = partition.leader;
    } else {
      entry.error_code = ErrorCode::leader_not_available;
    }
    answer.partitions.push_back(std::move(entry));
  }
  return answer;
}

MetadataTopic MetadataHandler::missing(const std::string& name, bool may_create) {
  MetadataTopic answer;
  answer.name = name;
  answer.is_internal = is_internal(name);
  if (reason_against_topic_name(name)) {
    answer.error_code = ErrorCode::invalid_topic_exception;
  } else if (!may_create) {
    answer.error_code = ErrorCode::unknown_topic_or_partition;
  } else {
    const auto created = creation_.create_by_default(name);
    const bool comes = created || created.is(ErrorCode::topic_already_exists);
    answer.error_code = comes ? ErrorCode::leader_not_available : created.error().code;
    if (config_.release.features.kraft) answer.error_code = ErrorCode::unknown_topic_or_partition;
  }
  return answer;
}

MetadataResponse MetadataHandler::handle(const MetadataRequest& request) {
  MetadataResponse response;
  if (request.topics) {
    std::set<std::string_view> unanswered;  // Kafka answers a repeated name once
    std::int64_t added = 0;
    const bool creates = request.allow_auto_topic_creation && config_.auto_create_topics;
    for (const auto& topic : *request.topics) {
      if (unanswered.insert(topic.name).second && creates && metadata_.topic(topic.name) == nullptr)
        added += creation_.partitions_of(creation_.defaults_of(topic.name));
    }
    const auto fits = check_partitions_of_request(added);
    for (const auto& topic : *request.topics) {
      if (unanswered.erase(topic.name) == 0) continue;
      // Asked anew for each: creating one may have taken a while.
      const auto* found = metadata_.topic(topic.name);
      auto answer =
          found != nullptr ? known(topic.name, *found) : missing(topic.name, creates && fits);
      if (found == nullptr && !fits) answer.error_code = fits.error().code;
      response.topics.push_back(std::move(answer));
    }
  } else {
    for (const auto& [name, topic] : metadata_.topics())
      response.topics.push_back(known(name, topic));
  }
  for (const auto& [id, endpoint] : metadata_.brokers()) {
    MetadataBroker broker;
    broker.node_id = id;
    broker.host = endpoint.host;
    broker.port = endpoint.port;
    if (!endpoint.rack.empty()) broker.rack = endpoint.rack;
    response.brokers.push_back(std::move(broker));
  }
  response.cluster_id = cluster_id_;
  response.controller_id =
      metadata_.is_alive(metadata_.controller()) ? metadata_.controller() : no_broker;
  return response;
}

DescribeClusterResponse MetadataHandler::handle(const DescribeClusterRequest& request) {
  if (request.endpoint_type == EndpointType::controllers)
    return {.error_code = ErrorCode::mismatched_endpoint_type};
  if (request.endpoint_type != EndpointType::brokers)
    return {.error_code = ErrorCode::unsupported_endpoint_type};
  MetadataRequest no_topics;
  no_topics.topics.emplace();
  const auto known = handle(no_topics);
  DescribeClusterResponse response{.cluster_id = cluster_id_, .controller_id = known.controller_id};
  for (const auto& broker : known.brokers)
    response.brokers.push_back({broker.node_id, broker.host, broker.port, broker.rack});
  return response;
}

DescribeTopicPartitionsResponse MetadataHandler::handle(
    const DescribeTopicPartitionsRequest& request) {
  std::set<std::string> names;
  for (const auto& topic : request.topics) names.insert(topic.name);
  for (const auto& [name, topic] : metadata_.topics()) {
    if (request.topics.empty()) names.insert(name);
  }
  const auto from = request.cursor.value_or(PartitionCursor{});
  auto room =
      std::clamp(request.response_partition_limit, 1, 2000);  // max.request.partition.size.limit
  DescribeTopicPartitionsResponse response;
  for (auto name = names.lower_bound(from.topic_name); name != names.end(); ++name) {
    const auto* topic = metadata_.topic(*name);
    const auto found = topic != nullptr ? known(*name, *topic) : missing(*name, false);
    response.topics.push_back({found.error_code, *name, found.topic_id, found.is_internal});
    for (const auto& each : found.partitions) {
      if (*name == from.topic_name && each.partition_index < from.partition_index) continue;
      if (room-- == 0) {
        response.next_cursor = {*name, each.partition_index};
        return response;
      }
      const auto& state = *metadata_.partition({*name, each.partition_index});
      response.topics.back().partitions.push_back(
          {ErrorCode::none, each.partition_index, each.leader_id, each.leader_epoch.value(),
           each.replica_nodes, each.isr_nodes, state.elr,
           state.last_known_leader == no_broker ? Replicas{} : Replicas{state.last_known_leader},
           each.offline_replicas});
    }
  }
  return response;
}

}  // namespace logquake::kafka
