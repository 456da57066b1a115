// An operator describes, resets and deletes the start offsets of a share group. Source: K-SHR-12.
#include <algorithm>

#include "models/broker/share/share_groups.h"
#include "models/protocol/list_offsets.h"

namespace logquake::kafka {

Outcome<ShareGroup*> ShareGroups::find_empty(const std::string& id, bool creates) {
  auto found = find(id, creates);
  if (found && !(*found)->data().members.empty())
    return Error{ErrorCode::non_empty_group, "The group is not empty."};
  return found;
}

DescribedShareOffset ShareGroups::describe(const std::string& group,
                                           const TopicPartition& partition, const Uuid& topic) {
  DescribedShareOffset described{partition.partition};
  if (metadata_.partition(partition) == nullptr) return described;
  const auto summary = coordinator_.call({group, {topic, partition.partition}}, SummarizeState{});
  if (!summary) return {.partition_index = partition.partition, .error_code = summary.error().code};
  described.start_offset = summary->start_offset;
  described.leader_epoch = summary->leader_epoch;
  if (summary->start_offset == no_start_offset) return described;
  const auto* known = metadata_.partition(partition);
  auto* leader = known == nullptr ? nullptr : coordinator_.to(known->leader);
  const ListOffsetsRequest latest{
      .topics = {{partition.topic, {{partition.partition, no_leader_epoch, latest_timestamp}}}}};
  ListOffsetsPartitionResult end{.error_code = ErrorCode::leader_not_available};
  if (leader != nullptr) {
    if (const auto response = leader->call(latest, config_.broker().request_timeout))
      end = response->topics.at(0).partitions.at(0);
  }
  if (end.error_code != ErrorCode::none)
    return {.partition_index = partition.partition, .error_code = end.error_code};
  described.lag = end.offset.value() - summary->start_offset - summary->delivery_complete_count;
  return described;
}

DescribeShareGroupOffsetsResponse ShareGroups::handle(
    const DescribeShareGroupOffsetsRequest& request) {
  DescribeShareGroupOffsetsResponse response;
  for (auto [id, wanted] : request.groups) {
    auto& described = response.groups.emplace_back(id);
    const auto topics = groups_.topics();
    if (!wanted) {
      described.error_code = groups_.check(id, false);
      wanted.emplace();
      const auto found = find(id);
      for (const auto& each :
           found ? (*found)->data().initialized : std::vector<HeartbeatTopic>()) {
        if (const auto name = topic_name_in(topics, each.topic_id))
          wanted->push_back({*name, each.partitions});
      }
    }
    for (const auto& [name, partitions] : *wanted) {
      const auto topic = topics.contains(name) ? topics.at(name).id : Uuid();
      auto& results = described.topics.emplace_back(name, topic).partitions;
      for (const auto each : partitions) results.push_back(describe(id, {name, each}, topic));
    }
  }
  return response;
}

AlterShareGroupOffsetsResponse ShareGroups::handle(const AlterShareGroupOffsetsRequest& request) {
  const auto found = find_empty(request.group_id, true);
  if (!found) return {.error_code = found.error().code, .error_message = found.error().message};
  const auto place = groups_.place_of(request.group_id);
  const auto epoch = (*found)->data().epoch;
  AlterShareGroupOffsetsResponse response;
  for (const auto& [name, partitions] : request.topics) {
    const auto* topic = metadata_.topic(name);
    auto& result = response.responses.emplace_back(name, topic == nullptr ? Uuid() : topic->id);
    for (const auto& [index, start] : partitions)
      result.partitions.push_back(
          {index, metadata_.partition({name, index}) == nullptr
                      ? ErrorCode::unknown_topic_or_partition
                      : initialize(place, {result.topic_id, index}, {index, epoch, start})});
  }
  response.error_code = groups_.await_saved(place);
  return response;
}

ErrorCode ShareGroups::delete_state(const Place& place, const HeartbeatTopic& topic) {
  // A group must never assign a partition whose state is gone.
  apply(place, [&topic](ShareGroup& group) { group.forget_topic(topic.topic_id); });
  if (const auto error = groups_.await_saved(place); error != ErrorCode::none) return error;
  for (const auto each : topic.partitions) {
    if (!name_in(metadata_, {topic.topic_id, each})) continue;
    const auto deleted = coordinator_.call({place.group, {topic.topic_id, each}}, DeleteState{});
    if (!deleted) return deleted.error().code;
  }
  return ErrorCode::none;
}

ErrorCode ShareGroups::delete_all_state(const Place& place) {
  for (const auto& topic : std::vector(groups_.find(place)->shares->data().initialized)) {
    if (const auto error = delete_state(place, topic); error != ErrorCode::none) return error;
  }
  return ErrorCode::none;
}

DeleteShareGroupOffsetsResponse ShareGroups::handle(const DeleteShareGroupOffsetsRequest& request) {
  const auto found = find_empty(request.group_id);
  if (!found) return {.error_code = found.error().code, .error_message = found.error().message};
  const auto place = groups_.place_of(request.group_id);
  const auto initialized = (*found)->data().initialized;
  DeleteShareGroupOffsetsResponse response;
  for (const auto& [name] : request.topics) {
    const auto* topic = metadata_.topic(name);
    const auto known = std::ranges::find(initialized, topic == nullptr ? Uuid() : topic->id,
                                         &HeartbeatTopic::topic_id);
    response.responses.push_back(
        known == initialized.end()
            ? DeletedShareOffsets{name,
                                  {},
                                  ErrorCode::unknown_topic_or_partition,
                                  "The group has no offsets of this topic."}
            : DeletedShareOffsets{name, known->topic_id, delete_state(place, *known)});
  }
  return response;
}

}  // namespace logquake::kafka
