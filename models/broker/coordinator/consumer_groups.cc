// The coordinator of KIP-848 groups: requests, conversions and trace events. Source: K-GRP-42, K-GRP-46, K-GRP-54, K-GRP-56.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/coordinator/group_coordinator.h"
#include "models/groups/consumer_group_defects.h"
#include "models/protocol/milliseconds.h"
#include "models/protocol/uuid_text.h"

namespace logquake::kafka {

namespace {

struct JoinMistakes {
  bool makes_member_id = false;
};

JoinMistakes join_mistakes(sim::Node& node) {
  return {.makes_member_id = node.has(server_made_member_id)};
}

std::vector<TopicPartition> traced_partitions(const TopicIdPartitions& partitions,
                                              const GroupTopics& topics) {
  std::vector<TopicPartition> names;
  for (const auto& [id, partition] : partitions)
    names.push_back({topic_name_in(topics, id).value_or(base64_of(id)), partition});
  return names;
}

DescribedConsumerGroup described_consumer_group(const ConsumerGroup& group,
                                                const GroupTopics& topics) {
  DescribedConsumerGroup described{.group_state = std::string(group.state()),
                                   .group_epoch = group.data().epoch,
                                   .assignment_epoch = group.data().assignment_epoch,
                                   .assignor_name = std::string(group.assignor())};
  for (const auto& [id, member] : group.data().members) {
    const auto& about = member.metadata;
    auto held = without_epochs(member.assigned);
    held.merge(without_epochs(member.revoking));
    described.members.push_back({id, about.instance_id, about.rack_id, member.epoch,
                                 about.client_id, about.client_host, about.topics, about.regex,
                                 described_assignment(held, topics),
                                 described_assignment(member.target, topics),
                                 static_cast<std::int8_t>(about.classic ? 0 : 1)});
  }
  return described;
}

std::string no_consumer_group(const std::string& id, const GroupEntry* entry) {
  return logquake::format("Group {} {}.", id,
                          entry == nullptr ? "not found" : "is not a consumer group");
}

}  // namespace

ConsumerGroupHeartbeatResponse GroupCoordinator::consumer_heartbeat(
    ConsumerGroupHeartbeatRequest request, const GroupClient& client, bool generates_id) {
  const auto refuse = [](const Error& error) {
    return ConsumerGroupHeartbeatResponse{.error_code = error.code, .error_message = error.message};
  };
  const bool joins = request.member_epoch == 0;
  if (joins && request.member_id.empty() &&
      (generates_id || join_mistakes(node_).makes_member_id)) {
    const auto high = member_ids_.next();
    request.member_id = base64_of(Uuid{high, member_ids_.next()});
  }
  if (const auto valid = ConsumerGroup::validate(request); !valid) return refuse(valid.error());
  if (const auto error = groups_.check(request.group_id, false); error != ErrorCode::none)
    return {.error_code = error};
  GroupEntry* entry =
      joins ? &groups_.find_or_create(request.group_id) : groups_.find(request.group_id);
  if (entry == nullptr || !entry->consumers) {
    if (!joins || entry->shares)
      return refuse({ErrorCode::group_id_not_found, no_consumer_group(request.group_id, entry)});
    if (const auto converted = convert_to_consumer(*entry, request); !converted)
      return refuse(converted.error());
  }
  return respond(*entry, client, [&](ConsumerGroup& group, const auto& at) {
    return group.heartbeat(request, at);
  });
}

ConsumerGroupDescribeResponse GroupCoordinator::describe_consumers(
    const ConsumerGroupDescribeRequest& request) {
  ConsumerGroupDescribeResponse response;
  for (const auto& id : request.group_ids) {
    DescribedConsumerGroup described{.error_code = groups_.check(id, false)};
    if (const GroupEntry* entry = groups_.find(id); entry != nullptr && entry->consumers) {
      described = described_consumer_group(*entry->consumers, groups_.topics());
      if (const auto error = groups_.await_saved(groups_.place_of(id)); error != ErrorCode::none)
        described = {.error_code = error};
    } else if (described.error_code == ErrorCode::none) {
      described = {ErrorCode::group_id_not_found, no_consumer_group(id, entry)};
    }
    described.group_id = id;
    response.groups.push_back(std::move(described));
  }
  return response;
}

void GroupCoordinator::apply(GroupEntry& entry, const GroupClient& client,
                             const ConsumerInput& input) {
  ConsumerGroup& group = *entry.consumers;
  const auto id = entry.group.id();
  const auto& data = group.data();
  const auto before = data;
  const auto state_before = group.state();
  const ConsumerGroup::Context context{node_.now(), groups_.topics(), client.client_id,
                                       client.host};
  input(group, context);
  groups_.deadlines_changed().notify_one();
  if (data == before) return;

  auto effects = group.take_effects();
  std::string why = data.epoch == before.epoch ? "a member's assignment changed"
                                               : "the subscribed topics changed";
  for (const auto& member : std::exchange(effects.joined, {})) {
    node_.record(GroupMemberJoined{id, config_.broker_id, member, client.client_id, client.host});
    why = "a member joined";
  }
  if (!effects.removed.empty()) why = "a member " + effects.removed.front().why;
  state_facts(entry, effects);
  if (auto classic = group.to_classic(context.topics); classic && !effects.removed.empty()) {
    // K-GRP-56: the group converts instead of raising its epoch, so its members can still commit.
    classic->generation = Generation{before.epoch};
    return convert_to_classic(entry, std::move(classic));
  }
  if (group.state() != state_before || data.epoch != before.epoch) {
    GroupStateChanged changed{id, config_.broker_id, entry.state(), Generation{data.epoch}, {}, {},
                              why};
    for (const auto& each : data.members) changed.members.push_back(each.first);
    node_.record(changed);
  }
  state_consumer_group(entry, data.assignment_epoch != before.assignment_epoch);
  if (auto classic = group.to_classic(context.topics))
    return convert_to_classic(entry, std::move(classic));
  groups_.save(groups_.place_of(id));
}

void GroupCoordinator::state_consumer_group(const GroupEntry& entry, bool has_new_target) {
  const ConsumerGroup& group = *entry.consumers;
  const auto topics = groups_.topics();
  const auto place = groups_.place_of(entry.group.id());
  ConsumerGroupUpdated fact{
      .group = place.group,
      .coordinator = config_.broker_id,
      .partition = {std::string(offsets_topic), place.term.partition},
      .loaded_in = place.term.loaded_in,
      .epoch = group.data().epoch,
      .assignment_epoch = group.data().assignment_epoch,
      .session_timeout_ms = milliseconds(config_.consumer_groups.session_timeout)};
  for (const auto& [id, member] : group.data().members) {
    const auto subscribed = group.topics_of(member);
    fact.members.push_back({id,
                            member.epoch,
                            member.metadata.classic.has_value(),
                            {subscribed.begin(), subscribed.end()},
                            traced_partitions(without_epochs(member.assigned), topics),
                            traced_partitions(without_epochs(member.revoking), topics),
                            traced_partitions(member.target, topics)});
  }
  if (has_new_target) {
    fact.assignor = group.assignor();
    for (const auto& name : group.subscribed_topics()) {
      for (std::int32_t i = 0; topics.contains(name) && i < topics.at(name).partitions; ++i)
        fact.assignable.push_back({name, i});
    }
  }
  node_.record(fact);
}

Outcome<> GroupCoordinator::convert_to_consumer(GroupEntry& entry,
                                                const ConsumerGroupHeartbeatRequest& request) {
  const auto& id = request.group_id;
  const ConsumerGroup::Context context{node_.now(), groups_.topics()};
  const auto data = ConsumerGroup::from_classic(entry.group, context.topics);
  if (!data) return data.error();
  const ConsumerGroup converted(groups_.consumer_rules(), *data, context.now);
  // A join that is refused converts nothing.
  if (const auto error = ConsumerGroup(converted).heartbeat(request, context).error_code;
      error != ErrorCode::none)
    return Error{error};
  const bool was_classic = !entry.group.protocol_type().empty();
  auto effects = entry.group.unload();
  for (auto& reply : effects.joins) reply.response.error_code = ErrorCode::rebalance_in_progress;
  for (auto& reply : effects.syncs) reply.response.error_code = ErrorCode::rebalance_in_progress;
  perform(entry, std::move(effects));
  entry.group = Group(id, groups_.rules());
  entry.consumers = converted;
  if (!was_classic) return {};
  node_.record(GroupConverted{id, config_.broker_id, "consumer"});
  state_consumer_group(entry, false);
  groups_.save(groups_.place_of(id), group_record(id, std::nullopt, wall_clock()));
  return {};
}

void GroupCoordinator::convert_to_classic(GroupEntry& entry,
                                          std::optional<GroupSnapshot> snapshot) {
  const auto place = groups_.place_of(entry.group.id());
  entry.consumers.reset();
  node_.record(GroupConverted{place.group, config_.broker_id, "classic"});
  if (!snapshot) return groups_.save(place);
  entry.group = Group::load(place.group, groups_.rules(), *snapshot, node_.now());
  // A classic record is loaded as Stable. No member has this generation, so they would all join again.
  ++snapshot->generation;
  for (auto& member : snapshot->members)
    member.protocols = {{.metadata = entry.group.metadata_of(member)}};
  groups_.save(place,
               group_record(place.group, StoredGroup{*snapshot, wall_clock()}, wall_clock()));
  perform(entry, entry.group.rebalance("the last member with group.protocol=consumer is gone",
                                       node_.now()));
}

}  // namespace logquake::kafka
