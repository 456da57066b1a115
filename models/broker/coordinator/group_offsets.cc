#include "models/broker/coordinator/group_offsets.h"

#include <algorithm>
#include <utility>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/defects.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/probes.h"
#include "models/groups/consumer_group_defects.h"
#include "models/protocol/consumer_protocol.h"

namespace logquake::kafka {
namespace {

/// What a committer is told when the record could not be written. Source: K-API-8.
ErrorCode commit_error(ErrorCode error) {
  switch (error) {
    case ErrorCode::unknown_topic_or_partition:
    case ErrorCode::not_enough_replicas:
    case ErrorCode::not_enough_replicas_after_append:
      return ErrorCode::coordinator_not_available;
    case ErrorCode::not_leader_or_follower:
    case ErrorCode::kafka_storage_error:
      return ErrorCode::not_coordinator;
    case ErrorCode::message_too_large:
    case ErrorCode::record_list_too_large:
    case ErrorCode::invalid_fetch_size:
      return ErrorCode::invalid_commit_offset_size;
    default:
      return error;
  }
}

/// Java counts UTF-16 units: one for every character, two for those of four bytes.
std::int64_t utf16_length(std::string_view text) {
  std::int64_t length = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte & 0xc0) == 0x80) continue;
    length += byte >= 0xf0 ? 2 : 1;
  }
  return length;
}

OffsetFetchPartitionResult position_of(const GroupEntry* entry, const TopicPartition& partition,
                                       bool require_stable) {
  OffsetFetchPartitionResult result{.partition_index = partition.partition, .metadata = ""};
  if (entry == nullptr) return result;
  if (require_stable && entry->is_unstable(partition)) {
    result.error_code = ErrorCode::unstable_offset_commit;
    return result;
  }
  const auto found = entry->offsets.find(partition);
  if (found == entry->offsets.end()) return result;
  result.committed_offset = found->second.value.offset;
  result.committed_leader_epoch = found->second.value.leader_epoch;
  result.metadata = found->second.value.metadata;
  return result;
}

bool names_only_strangers(const OffsetCommitResponse& response) {
  return !response.topics.empty() && std::ranges::all_of(response.topics, [](const auto& topic) {
    return std::ranges::all_of(topic.partitions, [](const auto& result) {
      return result.error_code == ErrorCode::unknown_topic_or_partition;
    });
  });
}

}  // namespace

GroupOffsets::GroupOffsets(sim::Node& node, const BrokerConfig& config, GroupStore& groups,
                           std::function<bool(const TopicPartition&)> exists)
    : node_(node),
      config_(config),
      groups_(groups),
      exists_(std::move(exists)),
      mistakes_{.acknowledges_before_append = node.has(offsets_acknowledged_early),
                .accepts_stale_generations = node.has(stale_generation_accepted),
                .expires_when_unstable = node.has(offsets_expire_when_unstable),
                .expires_with_pending = node.has(expires_with_pending)} {}

void GroupOffsets::start() {
  node_.spawn("group-offset-expiry", [this] {
    while (true) {
      node_.sleep_for(config_.offsets_retention_check_interval);
      expire();
    }
  });
}

// ---- committing ----

std::vector<GroupOffsets::Commit> GroupOffsets::admit(const OffsetCommitRequest& request,
                                                      OffsetCommitResponse& response) const {
  std::vector<Commit> commits;
  response.topics.reserve(request.topics.size());
  for (const auto& topic : request.topics) {
    auto& results =
        response.topics.emplace_back(OffsetCommitTopicResult{.name = topic.name}).partitions;
    results.reserve(topic.partitions.size());  // the commits point into it
    for (const auto& asked : topic.partitions) {
      auto& result = results.emplace_back(
          OffsetCommitPartitionResult{.partition_index = asked.partition_index});
      const TopicPartition partition{topic.name, asked.partition_index};
      const std::string metadata = asked.committed_metadata.value_or("");
      if (!exists_(partition)) {
        result.error_code = ErrorCode::unknown_topic_or_partition;
      } else if (utf16_length(metadata) > config_.offset_metadata_max_bytes) {
        result.error_code = ErrorCode::offset_metadata_too_large;
      } else {
        commits.push_back({.partition = partition,
                           .value = {.offset = asked.committed_offset,
                                     .leader_epoch = asked.committed_leader_epoch,
                                     .metadata = metadata,
                                     .commit_timestamp = wall_clock()},
                           .result = &result});
      }
    }
  }
  return commits;
}

ErrorCode GroupOffsets::check_consumer(const ConsumerGroup& group,
                                       const OffsetCommitRequest& request, bool has_member_epoch) {
  const auto member = group.data().members.find(request.member_id);
  if (!has_member_epoch && member != group.data().members.end() && !member->second.metadata.classic)
    return ErrorCode::unsupported_version;
  MemberCommitAdmitted fact{request.group_id, config_.broker_id, request.member_id,
                            request.generation_id.value()};
  const auto topics = groups_.topics();
  TopicIdPartitions partitions;
  for (const auto& topic : request.topics) {
    for (const auto& each : topic.partitions) {
      const TopicPartition named{topic.name, each.partition_index};
      if (!exists_(named)) continue;
      partitions.insert({topics.at(topic.name).id, named.partition});
      fact.partitions.push_back(named);
    }
  }
  const auto error = group.check_commit(fact.member, fact.epoch, partitions);
  if (error != ErrorCode::none && !mistakes_.accepts_stale_generations) return error;
  node_.record(fact);
  return ErrorCode::none;
}

OffsetCommitResponse GroupOffsets::commit(const OffsetCommitRequest& request,
                                          bool has_member_epoch) {
  OffsetCommitResponse response;
  auto commits = admit(request, response);
  if (commits.empty() && names_only_strangers(response)) return response;  // no group is asked
  ErrorCode error = groups_.check(request.group_id, true);
  GroupEntry* entry = error == ErrorCode::none ? groups_.find(request.group_id) : nullptr;
  if (error == ErrorCode::none && entry == nullptr) {
    if (request.generation_id >= Generation{0}) {
      error = has_member_epoch && config_.release.is_kafka_4() ? ErrorCode::group_id_not_found
                                                               : ErrorCode::illegal_generation;
    } else {
      entry = &groups_.find_or_create(request.group_id);
    }
  }
  if (entry != nullptr && entry->shares) {
    error = ErrorCode::group_id_not_found;
  } else if (entry != nullptr && entry->consumers) {
    error = check_consumer(*entry->consumers, request, has_member_epoch);
  } else if (entry != nullptr) {
    error = entry->group.check_commit(request.member_id, request.generation_id, node_.now(),
                                      request.group_instance_id);
    const bool is_stale = error == ErrorCode::illegal_generation ||
                          error == ErrorCode::unknown_member_id ||
                          error == ErrorCode::fenced_instance_id;
    if (is_stale) node_.probe(commit_of_stale_member);
    if (is_stale && mistakes_.accepts_stale_generations) error = ErrorCode::none;
    groups_.deadlines_changed().notify_one();
  }
  if (error != ErrorCode::none) {
    node_.record(OffsetCommitRefused{.group = request.group_id,
                                     .coordinator = config_.broker_id,
                                     .member = request.member_id,
                                     .generation = request.generation_id,
                                     .error = std::string(name_of(error))});
    for (auto& topic : response.topics) {
      for (auto& result : topic.partitions) {
        if (result.error_code != ErrorCode::unknown_topic_or_partition) result.error_code = error;
      }
    }
    return response;
  }
  if (commits.empty()) return response;
  // A KIP-848 group has no common generation: MemberCommitAdmitted has the details.
  node_.record(OffsetCommitAdmitted{
      .group = request.group_id,
      .coordinator = config_.broker_id,
      .member = request.member_id,
      .generation = request.generation_id,
      .group_generation = entry->consumers ? request.generation_id : entry->group.generation()});
  const Place place = groups_.place_of(request.group_id);
  if (mistakes_.acknowledges_before_append) {
    for (const auto& commit : commits) state_commit(place, commit);
    node_.spawn("late-commit", [this, place, late = commits]() mutable {
      std::vector<OffsetCommitPartitionResult> unseen(late.size());
      for (std::size_t i = 0; i < late.size(); ++i) late[i].result = &unseen[i];
      write_commits(place, late);
    });
    return response;
  }
  write_commits(place, commits);
  return response;
}

void GroupOffsets::write_commits(const Place& place, std::vector<Commit>& commits) {
  const Timestamp now = wall_clock();
  std::vector<Record> records;
  GroupEntry* entry = groups_.find(place);
  for (const auto& commit : commits) {
    records.push_back(offset_record({place.group, commit.partition}, commit.value, now));
    if (entry != nullptr) ++entry->pending[commit.partition];
  }
  node_.yield(between_check_and_commit);
  const auto appended = groups_.append(place, std::move(records));
  entry = groups_.find(place);
  if (entry == nullptr) node_.probe(unloaded_while_storing);
  for (std::size_t i = 0; i < commits.size(); ++i) {
    auto& commit = commits[i];
    // Without it the topic was deleted while the commit was on its way (K-OFS-9).
    bool is_awaited = false;
    if (entry != nullptr) {
      const auto waiting = entry->pending.find(commit.partition);
      is_awaited = waiting != entry->pending.end();
      if (is_awaited && --waiting->second == 0) entry->pending.erase(waiting);
    }
    if (!appended) {
      commit.result->error_code = commit_error(appended.error().code);
      continue;
    }
    const Offset log_offset = *appended + static_cast<std::int64_t>(i);
    state_commit(place, commit);
    if (is_awaited) {
      const auto known = entry->offsets.find(commit.partition);
      if (known == entry->offsets.end() || known->second.log_offset < log_offset) {
        entry->offsets[commit.partition] = {commit.value, log_offset};
      } else if (known->second.value.offset != commit.value.offset) {
        // A later record was answered first. The last event must name the offset that stands.
        state_commit(place, {commit.partition, known->second.value});
      }
    }
  }
}

void GroupOffsets::state_commit(const Place& place, const Commit& commit) {
  node_.record(OffsetCommitted{.group = place.group,
                               .partition = commit.partition,
                               .coordinator = config_.broker_id,
                               .offset = commit.value.offset});
}

// ---- fetching ----

namespace {

// K-GRP-52. `groups` has an entry only if the request names a member.
ErrorCode check_fetching_member(const GroupEntry* entry, const OffsetFetchRequest& request) {
  if (entry != nullptr && entry->shares) return ErrorCode::group_id_not_found;
  if (entry == nullptr || !entry->consumers || request.groups.empty()) return ErrorCode::none;
  const auto& members = entry->consumers->data().members;
  const auto member = members.find(request.groups.front().member_id.value_or(""));
  if (member == members.end()) return ErrorCode::unknown_member_id;
  if (member->second.epoch == request.groups.front().member_epoch) return ErrorCode::none;
  return member->second.metadata.classic ? ErrorCode::illegal_generation
                                         : ErrorCode::stale_member_epoch;
}

}  // namespace

OffsetFetchResponse GroupOffsets::fetch(const OffsetFetchRequest& request) const {
  OffsetFetchResponse response;
  response.error_code = groups_.check(request.group_id, true);
  if (response.error_code != ErrorCode::none) return response;
  const GroupEntry* entry = groups_.find(request.group_id);
  response.error_code = check_fetching_member(entry, request);
  if (response.error_code != ErrorCode::none) return response;
  if (request.topics) {
    for (const auto& topic : *request.topics) {
      auto& result = response.topics.emplace_back(OffsetFetchTopicResult{.name = topic.name});
      for (const auto index : topic.partition_indexes) {
        result.partitions.push_back(
            position_of(entry, {topic.name, index}, request.require_stable));
      }
    }
    return response;
  }
  if (entry == nullptr) return response;
  for (const auto& [partition, stored] : entry->offsets) {
    if (response.topics.empty() || response.topics.back().name != partition.topic) {
      response.topics.push_back({.name = partition.topic});
    }
    response.topics.back().partitions.push_back(
        position_of(entry, partition, request.require_stable));
  }
  return response;
}

// ---- expiring ----

std::vector<TopicPartition> GroupOffsets::expired_in(const GroupEntry& entry) const {
  const Group& group = entry.group;
  const bool is_empty = group.state() == GroupState::empty;
  const bool is_consumers = group.protocol_type() == consumer_protocol_type;
  const bool is_stable = group.state() == GroupState::stable && is_consumers;
  if (!is_empty && !is_stable && !mistakes_.expires_when_unstable) return {};

  std::vector<std::string> subscribed;
  for (const auto& metadata : group.subscriptions()) {
    const auto subscription = decode_subscription(metadata);
    if (is_stable && !subscription) return {};
    if (is_stable)
      subscribed.insert(subscribed.end(), subscription->topics.begin(), subscription->topics.end());
  }
  // In a KIP-848 group the other offsets expire by their commit time, in any state (K-OFS-10).
  if (entry.consumers) {
    for (const auto& topic : entry.consumers->subscribed_topics()) subscribed.push_back(topic);
  }
  const auto retention =
      std::chrono::duration_cast<std::chrono::milliseconds>(config_.offsets_retention).count();
  std::vector<TopicPartition> expired;
  for (const auto& [partition, stored] : entry.offsets) {
    if (entry.pending.contains(partition) || entry.is_unstable(partition)) continue;
    if (std::find(subscribed.begin(), subscribed.end(), partition.topic) != subscribed.end())
      continue;
    const bool since_empty =
        is_empty && !group.protocol_type().empty() && entry.state_timestamp >= 0;
    const Timestamp since = since_empty ? entry.state_timestamp : stored.value.commit_timestamp;
    const bool is_due = stored.value.expire_timestamp >= 0
                            ? wall_clock() >= stored.value.expire_timestamp
                            : wall_clock() - since >= retention;
    if (is_due) expired.push_back(partition);
  }
  return expired;
}

void GroupOffsets::expire() {
  for (const auto& place : groups_.places()) {
    GroupEntry* entry = groups_.find(place);
    if (entry != nullptr && !entry->shares) forget(place, *entry, expired_in(*entry));
  }
}

void GroupOffsets::forget(const Place& place, GroupEntry& entry,
                          const std::vector<TopicPartition>& partitions) {
  for (const auto& partition : partitions) {
    node_.record(OffsetExpired{.group = place.group,
                               .coordinator = config_.broker_id,
                               .partition = partition,
                               .offset = entry.offsets.at(partition).value.offset,
                               .group_state = entry.state()});
  }
  // A tombstone that cannot be written is written at the next round by whoever coordinates then.
  if (auto tombstones = take_out(place, entry, partitions); !tombstones.empty())
    static_cast<void>(groups_.append(place, std::move(tombstones)));
}

// Takes the offsets out of memory, and the group with its last one; the tombstones that say so.
std::vector<Record> GroupOffsets::take_out(const Place& place, GroupEntry& entry,
                                           const std::vector<TopicPartition>& partitions) {
  const Timestamp now = wall_clock();
  std::vector<Record> tombstones;
  for (const auto& partition : partitions) {
    entry.offsets.erase(partition);
    tombstones.push_back(offset_record({place.group, partition}, std::nullopt, now));
  }
  const bool is_over = entry.is_empty() && entry.offsets.empty() && entry.pending.empty() &&
                       (entry.transactional.empty() || mistakes_.expires_with_pending) &&
                       entry.transactional_appends == 0 && !entry.group.next_deadline();
  if (is_over) {
    if (entry.group.generation() > Generation{0}) {
      tombstones.push_back(group_record(place.group, std::nullopt, now));
    }
    node_.record(GroupStateChanged{.group = place.group,
                                   .coordinator = config_.broker_id,
                                   .to = std::string(name_of(GroupState::dead)),
                                   .generation = entry.group.generation(),
                                   .leader = {},
                                   .members = {},
                                   .why = "it has neither members nor offsets"});
    groups_.remove(place);
  }
  return tombstones;
}

// ---- deleting ----

void GroupOffsets::on_deleted(const std::vector<TopicPartition>& partitions) {
  for (const auto& place : groups_.places()) {
    GroupEntry* entry = groups_.find(place);
    if (entry == nullptr) continue;
    const auto kept = state_deleted(place, *entry, partitions);
    if (kept.empty()) continue;
    node_.spawn("forget-deleted-topics",
                [this, place, tombstones = take_out(place, *entry, kept)]() mutable {
                  static_cast<void>(groups_.append(place, std::move(tombstones)));
                });
  }
}

ErrorCode offset_commit_error(ErrorCode error) { return commit_error(error); }

}  // namespace logquake::kafka
