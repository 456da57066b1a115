// Groups, and positions of groups, that somebody deletes. Source: K-API-15/16/42, K-API-47; Kafka
// 3.7, GroupCoordinator.handleDeleteGroups(), handleDeleteOffsets().
#include <algorithm>
#include <utility>

#include "models/broker/coordinator/group_offsets.h"
#include "models/broker/group_facts.h"
#include "models/protocol/consumer_protocol.h"

namespace logquake::kafka {

std::vector<TopicPartition> GroupOffsets::state_deleted(
    const Place& place, GroupEntry& entry, const std::vector<TopicPartition>& partitions) {
  std::vector<TopicPartition> kept;
  for (const auto& partition : partitions) {
    entry.pending.erase(partition);
    std::erase_if(entry.transactional,
                  [&](const auto& each) { return each.partition == partition; });
    const auto stored = entry.offsets.find(partition);
    if (stored == entry.offsets.end()) continue;
    kept.push_back(partition);
    node_.record(OffsetDeleted{.group = place.group,
                               .coordinator = config_.broker_id,
                               .partition = partition,
                               .offset = stored->second.value.offset});
  }
  return kept;
}

void GroupOffsets::delete_now(const Place& place, GroupEntry& entry,
                              const std::vector<TopicPartition>& partitions) {
  const auto kept = state_deleted(place, entry, partitions);
  // Deleted is what is gone from memory, as in Kafka: one who takes over before the tombstones are
  // replicated still finds it.
  if (auto tombstones = take_out(place, entry, kept); !tombstones.empty())
    static_cast<void>(groups_.append(place, std::move(tombstones)));
}

ErrorCode GroupOffsets::delete_group(const std::string& group) {
  if (const auto error = groups_.check(group, true); error != ErrorCode::none) return error;
  GroupEntry* entry = groups_.find(group);
  if (entry == nullptr) return ErrorCode::group_id_not_found;
  if (!entry->is_empty()) return ErrorCode::non_empty_group;
  const Place place = groups_.place_of(group);
  if (entry->shares) {
    const auto error = groups_.share_services.delete_state(place);
    if (error != ErrorCode::none) return error;
    entry = groups_.find(place);
    if (entry == nullptr) return ErrorCode::not_coordinator;
    if (!entry->is_empty()) return ErrorCode::non_empty_group;
    groups_.remove(place);
    return groups_.await_saved(place);
  }
  std::vector<TopicPartition> all;
  for (const auto& [partition, stored] : entry->offsets) all.push_back(partition);
  entry->pending.clear();
  delete_now(place, *entry, all);
  return groups_.await_saved(place);
}

DeleteGroupsResponse GroupOffsets::remove(const DeleteGroupsRequest& request) {
  DeleteGroupsResponse response;
  for (const auto& group : request.groups_names)
    response.results.push_back({group, delete_group(group)});
  return response;
}

OffsetDeleteResponse GroupOffsets::remove(const OffsetDeleteRequest& request) {
  OffsetDeleteResponse response;
  response.error_code = groups_.check(request.group_id, true);
  if (response.error_code != ErrorCode::none) return response;
  GroupEntry* entry = groups_.find(request.group_id);
  if (entry == nullptr || entry->shares) {
    response.error_code = ErrorCode::group_id_not_found;
    return response;
  }
  std::vector<std::string> subscribed;
  if (entry->consumers) {
    std::ranges::copy(entry->consumers->subscribed_topics(), std::back_inserter(subscribed));
  } else if (entry->group.state() != GroupState::empty) {
    if (entry->group.protocol_type() != consumer_protocol_type) {
      response.error_code = ErrorCode::non_empty_group;
      return response;
    }
    for (const auto& metadata : entry->group.subscriptions()) {
      const auto subscription = decode_subscription(metadata);
      if (subscription) std::ranges::copy(subscription->topics, std::back_inserter(subscribed));
    }
  }
  std::vector<TopicPartition> doomed;
  for (const auto& topic : request.topics) {
    const bool is_read = std::ranges::find(subscribed, topic.name) != subscribed.end();
    OffsetDeleteTopicResult result{.name = topic.name, .partitions = {}};
    for (const auto& partition : topic.partitions) {
      const TopicPartition id{topic.name, partition.partition_index};
      const auto error = !exists_(id) ? ErrorCode::unknown_topic_or_partition
                         : is_read    ? ErrorCode::group_subscribed_to_topic
                                      : ErrorCode::none;
      result.partitions.push_back({id.partition, error});
      if (error == ErrorCode::none) doomed.push_back(id);
    }
    response.topics.push_back(std::move(result));
  }
  if (!doomed.empty()) delete_now(groups_.place_of(request.group_id), *entry, doomed);
  return response;
}

}  // namespace logquake::kafka
