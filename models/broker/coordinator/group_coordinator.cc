#include "models/broker/coordinator/group_coordinator.h"

#include <algorithm>
#include <utility>

#include "models/broker/group_facts.h"
#include "models/broker/probes.h"
#include "models/groups/removal_reasons.h"
#include "models/protocol/consumer_protocol.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

/// What a member is told when its assignment could not be written. Source: K-API-8.
ErrorCode store_error(ErrorCode error) {
  switch (error) {
    case ErrorCode::none:
      return ErrorCode::none;
    case ErrorCode::unknown_topic_or_partition:
    case ErrorCode::not_enough_replicas:
    case ErrorCode::not_enough_replicas_after_append:
      return ErrorCode::coordinator_not_available;
    case ErrorCode::not_leader_or_follower:
    case ErrorCode::kafka_storage_error:
      return ErrorCode::not_coordinator;
    case ErrorCode::request_timed_out:
      return ErrorCode::rebalance_in_progress;
    case ErrorCode::message_too_large:
    case ErrorCode::record_list_too_large:
    case ErrorCode::invalid_fetch_size:
      return ErrorCode::unknown_server_error;
    default:
      return error;
  }
}

JoinGroupResponse refused(ErrorCode error, const JoinGroupRequest& request) {
  return {.error_code = error, .member_id = request.member_id};
}

std::string uuid_text(std::uint64_t high, std::uint64_t low) {
  return logquake::format("{:08x}-{:04x}-{:04x}-{:04x}-{:012x}", high >> 32, (high >> 16) & 0xffff,
                          high & 0xffff, low >> 48, low & 0xffff'ffff'ffff);
}

/// What each member subscribes to; nothing where they differ.
std::vector<std::string> topics_of_all(const Group& group) {
  if (group.protocol_type() != consumer_protocol_type) return {};
  std::optional<std::vector<std::string>> topics;
  for (const auto& metadata : group.subscriptions()) {
    auto subscription = decode_subscription(metadata);
    if (!subscription || (topics && *topics != subscription->topics)) return {};
    topics = std::move(subscription->topics);
  }
  return topics.value_or(std::vector<std::string>());
}

}  // namespace

GroupCoordinator::GroupCoordinator(sim::Node& node, const BrokerConfig& config, LogManager& logs,
                                   GroupServices services)
    : node_(node),
      config_(config),
      groups_(node, config, logs, std::move(services.append),
              [this](GroupEntry& entry) { perform(entry, entry.group.unload()); }),
      offsets_(node, config, groups_, std::move(services.exists)),
      member_ids_(node.random().split("member-ids")) {
  if (!config.release.features.consumer_groups) return;
  groups_.serve_consumer_groups(
      {std::move(services.topics), std::move(services.append_in_epoch),
       [this](GroupEntry& entry) { state_consumer_group(entry, false); }});
}

void GroupCoordinator::start() {
  groups_.start();
  node_.spawn("group-timers", [this] { run_timers(); });
  offsets_.start();
}

// ---- membership ----

std::string GroupCoordinator::new_member_id(const std::string& prefix) {
  const auto high = member_ids_.next();
  const auto low = member_ids_.next();
  return logquake::format("{}-{}", prefix, uuid_text(high, low));
}

template <class Response, class Deed>
Response GroupCoordinator::wait_for(WaitingOnes<Response>& waiting, Deed deed) {
  const ReplyTag tag = ++last_tag_;
  Waiting<Response> mine(node_);
  waiting[tag] = &mine;
  struct Entry {  // goes with this request, also when its task is killed
    WaitingOnes<Response>& waiting;
    ReplyTag tag;
    ~Entry() { waiting.erase(tag); }
  } const entry{waiting, tag};
  deed(tag);
  mine.answered.wait_until([&] { return mine.response.has_value(); });
  return std::move(*mine.response);
}

JoinGroupResponse GroupCoordinator::join(const JoinGroupRequest& request,
                                         const GroupClient& client) {
  if (const auto error = groups_.check(request.group_id, false); error != ErrorCode::none)
    return refused(error, request);
  const Duration session = std::chrono::milliseconds(request.session_timeout_ms);
  if (session < config_.group_min_session_timeout || session > config_.group_max_session_timeout) {
    return refused(ErrorCode::invalid_session_timeout, request);
  }
  if (!request.member_id.empty() && groups_.find(request.group_id) == nullptr) {
    return refused(ErrorCode::unknown_member_id, request);
  }
  JoinGroupRequest complete = request;
  if (complete.rebalance_timeout_ms < 0)
    complete.rebalance_timeout_ms = complete.session_timeout_ms;
  GroupEntry& entry = groups_.find_or_create(request.group_id);
  if (entry.shares) return refused(ErrorCode::inconsistent_group_protocol, request);
  JoinContext context{
      .tag = {},
      .client_id = client.client_id,
      .client_host = client.host,
      .new_member_id = request.member_id.empty()
                           ? new_member_id(request.group_instance_id.value_or(client.client_id))
                           : "",
      .requires_member_id = client.joins_twice};
  if (entry.consumers && entry.is_empty()) convert_to_classic(entry, std::nullopt);
  if (entry.consumers)
    return respond(entry, client, [&](ConsumerGroup& group, const auto& at) {
      return group.join(complete, context, at);
    });
  return wait_for(joining_, [&](ReplyTag tag) {
    context.tag = tag;
    perform(entry, entry.group.join(complete, context, node_.now()));
  });
}

SyncGroupResponse GroupCoordinator::sync(const SyncGroupRequest& request, bool names_its_protocol) {
  const auto refuse = [](ErrorCode error) { return SyncGroupResponse{.error_code = error}; };
  if (names_its_protocol && (!request.protocol_type || !request.protocol_name))
    return refuse(ErrorCode::inconsistent_group_protocol);
  auto error = groups_.check(request.group_id, false);
  if (error == ErrorCode::coordinator_load_in_progress) error = ErrorCode::rebalance_in_progress;
  if (error != ErrorCode::none) return refuse(error);
  if (groups_.find(request.group_id) == nullptr) return refuse(ErrorCode::unknown_member_id);
  if (GroupEntry* mixed = groups_.find(request.group_id); mixed->consumers)
    return respond(*mixed, {},
                   [&](ConsumerGroup& group, const auto& at) { return group.sync(request, at); });
  return wait_for(syncing_, [&](ReplyTag tag) {
    GroupEntry* entry = groups_.find(request.group_id);
    perform(*entry, entry->group.sync(request, tag, node_.now()));
  });
}

HeartbeatResponse GroupCoordinator::heartbeat(const HeartbeatRequest& request) {
  auto error = groups_.check(request.group_id, false);
  if (error == ErrorCode::coordinator_load_in_progress) return {};  // K-API-GV
  if (error != ErrorCode::none) return {.error_code = error};
  GroupEntry* entry = groups_.find(request.group_id);
  if (entry == nullptr) return {.error_code = ErrorCode::unknown_member_id};
  if (entry->consumers)
    return respond(*entry, {}, [&](ConsumerGroup& group, const auto& at) {
      return group.heartbeat(request, at);
    });
  return {.error_code = entry->group.heartbeat(request.member_id, request.generation_id,
                                               node_.now(), request.group_instance_id)};
}

LeaveGroupResponse GroupCoordinator::leave(const LeaveGroupRequest& request) {
  if (const auto error = groups_.check(request.group_id, false); error != ErrorCode::none)
    return {.error_code = error};
  if (GroupEntry* mixed = groups_.find(request.group_id); mixed != nullptr && mixed->consumers)
    return respond(*mixed, {},
                   [&](ConsumerGroup& group, const auto& at) { return group.leave(request, at); });
  LeaveGroupResponse response;
  for (const auto& leaving : request.members) {
    ErrorCode error = ErrorCode::unknown_member_id;
    if (GroupEntry* entry = groups_.find(request.group_id); entry != nullptr) {
      GroupEffects effects;
      error =
          entry->group.leave(leaving.member_id, node_.now(), effects, leaving.group_instance_id);
      perform(*entry, std::move(effects));
    }
    response.members.push_back({.member_id = leaving.member_id,
                                .group_instance_id = leaving.group_instance_id,
                                .error_code = error});
  }
  return response;
}

// ---- effects ----

void GroupCoordinator::perform(GroupEntry& entry, GroupEffects effects) {
  state_facts(entry, effects);
  const auto answer = [](auto& waiting, ReplyTag tag, auto response) {
    const auto found = waiting.find(tag);
    if (found == waiting.end()) return;  // nobody waits any more
    found->second->response = std::move(response);
    found->second->answered.notify_one();
  };
  for (auto& reply : effects.joins) answer(joining_, reply.tag, std::move(reply.response));
  for (auto& reply : effects.syncs) answer(syncing_, reply.tag, std::move(reply.response));
  if (effects.store) {
    node_.spawn("store-group", [this, place = groups_.place_of(entry.group.id()),
                                what = std::move(*effects.store)] { store(place, what); });
  }
  groups_.deadlines_changed().notify_one();
}

void GroupCoordinator::state_facts(GroupEntry& entry, const GroupEffects& effects) {
  const Group& group = entry.group;
  const auto members = group.members();
  for (const auto& id : effects.joined) {
    const auto member =
        std::find_if(members.begin(), members.end(), [&](const auto& one) { return one.id == id; });
    if (member == members.end()) continue;
    node_.record(GroupMemberJoined{.group = group.id(),
                                   .coordinator = config_.broker_id,
                                   .member = id,
                                   .client_id = member->client_id,
                                   .client_host = member->client_host});
  }
  for (const auto& [before, after] : effects.renamed) {
    node_.record(GroupMemberReplaced{
        .group = group.id(), .coordinator = config_.broker_id, .before = before, .member = after});
  }
  for (const auto& gone : effects.removed) {
    if (gone.why == removal_reasons::session_expired) node_.probe(session_expired);
    node_.record(GroupMemberRemoved{.group = group.id(),
                                    .coordinator = config_.broker_id,
                                    .member = gone.member,
                                    .why = gone.why});
  }
  for (const auto& change : effects.changes) {
    entry.state_timestamp = wall_clock();
    GroupStateChanged fact{.group = group.id(),
                           .coordinator = config_.broker_id,
                           .to = std::string(name_of(change.state)),
                           .generation = change.generation,
                           .leader = group.leader().value_or(""),
                           .members = {},
                           .why = change.why};
    for (const auto& member : members) fact.members.push_back(member.id);
    node_.record(fact);
  }
}

void GroupCoordinator::state_assignment(const GroupEntry& entry) {
  GroupAssigned fact{.group = entry.group.id(),
                     .coordinator = config_.broker_id,
                     .generation = entry.group.generation(),
                     .shares = {},
                     .assignor = entry.group.protocol().value_or(""),
                     .topics = topics_of_all(entry.group)};
  for (const auto& member : entry.group.members()) {
    AssignedShare share{.member = member.id, .client_id = member.client_id, .partitions = {}};
    const auto assignment = decode_assignment(member.assignment);
    if (assignment.ok() && entry.group.protocol_type() == consumer_protocol_type) {
      for (const auto& partition : assignment->partitions) share.partitions.push_back(partition);
    }
    fact.shares.push_back(std::move(share));
  }
  node_.record(fact);
}

void GroupCoordinator::store(const Place& place, const StoreGroup& what) {
  const Timestamp now = wall_clock();
  // A conversion from a KIP-848 group has to be in the log first.
  const auto conversion = groups_.await_saved(place);
  if (const GroupEntry* current = groups_.find(place); current != nullptr && current->consumers)
    return;
  const auto appended =
      conversion != ErrorCode::none
          ? Outcome<Offset>(Error{conversion})
          : groups_.append(place,
                           {group_record(place.group, StoredGroup{what.snapshot, now}, now)});
  node_.yield(between_store_and_answer);
  GroupEntry* entry = groups_.find(place);
  if (entry == nullptr) {
    node_.probe(unloaded_while_storing);
    return;  // whoever waited was told when the group was unloaded
  }
  if (!what.awaits_answer || entry->consumers) return;
  const ErrorCode error = appended.ok() ? ErrorCode::none : store_error(appended.error().code);
  if (!what.swapped_in.empty())
    return perform(*entry, entry->group.swap_stored(what.swapped_in, error, node_.now()));
  const bool was_completing = entry->group.state() == GroupState::completing_rebalance;
  auto effects = entry->group.stored(what.snapshot.generation, error, node_.now());
  if (was_completing && entry->group.state() == GroupState::stable) state_assignment(*entry);
  perform(*entry, std::move(effects));
}

void GroupCoordinator::run_timers() {
  while (true) {
    std::optional<Instant> next;
    groups_.for_each([&](const GroupEntry& entry) {
      const auto deadline = entry.next_deadline();
      if (deadline) next = next ? std::min(*next, *deadline) : *deadline;
    });
    const Instant now = node_.now();
    if (!next || *next > now) {
      static_cast<void>(groups_.deadlines_changed().wait(next ? *next - now : sim::forever));
      continue;
    }
    groups_.for_each([&](GroupEntry& entry) {
      const auto deadline = entry.next_deadline();
      if (!deadline || *deadline > now) return;
      if (entry.consumers) return apply(entry, {}, &ConsumerGroup::on_time);
      if (entry.shares) return groups_.share_services.on_time(groups_.place_of(entry.group.id()));
      perform(entry, entry.group.on_time(now));
    });
  }
}

// ---- looking at groups ----

DescribeGroupsResponse GroupCoordinator::describe(const DescribeGroupsRequest& request,
                                                  bool refuses_unknown) const {
  DescribeGroupsResponse response;
  for (const auto& id : request.groups) {
    DescribedGroup described{.error_code = groups_.check(id, true), .group_id = id};
    const GroupEntry* entry = groups_.find(id);
    if (described.error_code == ErrorCode::none &&
        (entry == nullptr || entry->consumers || entry->shares)) {
      described.group_state = "Dead";
      if (refuses_unknown) {
        described.error_code = ErrorCode::group_id_not_found;
        described.error_message = logquake::format(
            "Group {} {}.", id, entry == nullptr ? "not found" : "is not a classic group");
      }
    } else if (entry != nullptr) {
      const Group& group = entry->group;
      const bool is_stable = group.state() == GroupState::stable;
      described.group_state = name_of(group.state());
      described.protocol_type = group.protocol_type();
      if (is_stable) described.protocol_data = group.protocol().value_or("");
      for (const auto& member : group.members()) {
        described.members.push_back(
            {.member_id = member.id,
             .group_instance_id = member.instance_id,
             .client_id = member.client_id,
             .client_host = member.client_host,
             .member_metadata = is_stable ? group.metadata_of(member) : Bytes{},
             .member_assignment =
                 is_stable || config_.release.is_kafka_4() ? member.assignment : Bytes{}});
      }
    }
    response.groups.push_back(std::move(described));
  }
  return response;
}

ListGroupsResponse GroupCoordinator::list(const ListGroupsRequest& request) const {
  ListGroupsResponse response;
  const bool has_types = config_.release.features.consumer_groups;
  const auto passes = [has_types](const std::vector<std::string>& filter,
                                  const std::string& value) {
    return filter.empty() || std::ranges::any_of(filter, [&](const std::string& each) {
             return has_types ? lower_case(each) == lower_case(value) : each == value;
           });
  };
  if (groups_.is_loading()) response.error_code = ErrorCode::coordinator_load_in_progress;
  groups_.for_each([&](const GroupEntry& entry) {
    const Group& group = entry.group;
    const std::string type = entry.shares      ? "share"
                             : entry.consumers ? "consumer"
                             : has_types       ? "classic"
                                               : "";
    if (!passes(request.states_filter, entry.state()) || !passes(request.types_filter, type))
      return;
    response.groups.push_back(
        {.group_id = group.id(),
         .protocol_type = entry.consumers || entry.shares ? type : group.protocol_type(),
         .group_state = entry.state(),
         .group_type = type});
  });
  return response;
}

}  // namespace logquake::kafka
