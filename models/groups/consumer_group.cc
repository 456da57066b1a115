#include "models/groups/consumer_group.h"

#include <algorithm>

#include "models/groups/assignors.h"
#include "models/groups/removal_reasons.h"
#include "models/protocol/milliseconds.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"

namespace logquake::kafka {

namespace {

constexpr Duration regex_refresh_interval = 10s;  // K-GRP-53

bool may_own_any(const std::optional<TopicIdPartitions>& owned,
                 const AssignmentEpochs& partitions) {
  return std::ranges::any_of(
      partitions, [&](const auto& each) { return !owned || owned->contains(each.first); });
}

ErrorCode stale_epoch_error(const ConsumerGroupMember& member) {
  return member.metadata.classic ? ErrorCode::illegal_generation : ErrorCode::stale_member_epoch;
}

}  // namespace

TopicIdPartitions without_epochs(const AssignmentEpochs& partitions) {
  TopicIdPartitions plain;
  for (const auto& [partition, epoch] : partitions) plain.insert(partition);
  return plain;
}

ConsumerGroup::ConsumerGroup(const ConsumerGroupRules& rules, ConsumerGroupData data, Instant now)
    : rules_(rules), data_(std::move(data)) {
  for (const auto& [id, member] : data_.members) {
    renew_session(id, now);
    if (!member.revoking.empty()) start_rebalance_timer(id, now);
  }
}

std::string_view ConsumerGroup::state() const {
  if (data_.members.empty()) return "Empty";
  if (data_.epoch > data_.assignment_epoch) return "Assigning";
  for (const auto& [id, member] : data_.members) {
    if (member.state != Member::State::stable || member.epoch != data_.assignment_epoch)
      return "Reconciling";
  }
  return "Stable";
}

std::string_view ConsumerGroup::assignor() const {
  int lead_of_range = 0;
  for (const auto& [id, member] : data_.members) {
    if (member.metadata.assignor)
      lead_of_range += *member.metadata.assignor == range_assignor ? 1 : -1;
  }
  return lead_of_range > 0 ? range_assignor : uniform_assignor;
}

std::set<std::string> ConsumerGroup::topics_of(const Member& member) const {
  std::set<std::string> topics(member.metadata.topics.begin(), member.metadata.topics.end());
  const auto matched = data_.regex_topics.find(member.metadata.regex);
  if (matched != data_.regex_topics.end())
    topics.insert(matched->second.begin(), matched->second.end());
  return topics;
}

std::set<std::string> ConsumerGroup::subscribed_topics() const {
  std::set<std::string> topics;
  for (const auto& [id, member] : data_.members) topics.merge(topics_of(member));
  return topics;
}

// ---- checks ----

Outcome<> ConsumerGroup::validate(const ConsumerGroupHeartbeatRequest& request) {
  const bool joins = request.member_epoch == 0;
  const auto& regex = request.subscribed_topic_regex;
  // These become record keys, whose strings have an int16 length.
  const auto longest =
      std::max({request.group_id.size(), request.member_id.size(), regex ? regex->size() : 0});
  const std::pair<bool, const char*> problems[] = {
      {request.member_id.empty(), "MemberId can't be empty."},
      {request.group_id.empty(), "GroupId can't be empty."},
      {request.instance_id == "", "InstanceId can't be empty."},
      {request.rack_id == "", "RackId can't be empty."},
      {longest > 32767, "A string is too long."},
      {joins && request.rebalance_timeout_ms == -1,
       "RebalanceTimeoutMs must be provided in first request."},
      {joins && (!request.topic_partitions || !request.topic_partitions->empty()),
       "TopicPartitions must be empty when (re-)joining."},
      {joins && !request.subscribed_topic_names && !regex,
       "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining."},
      {request.member_epoch == static_leave_epoch && !request.instance_id,
       "InstanceId can't be null."},
      {request.member_epoch < static_leave_epoch, "MemberEpoch is invalid."}};
  for (const auto& [applies, message] : problems) {
    if (applies) return Error{ErrorCode::invalid_request, message};
  }
  if (const auto& name = request.server_assignor;
      name && *name != uniform_assignor && *name != range_assignor)
    return Error{
        ErrorCode::unsupported_assignor,
        format("ServerAssignor {} is not supported. Supported assignors: uniform, range.", *name)};
  if (regex && !Regex::parse(*regex))
    return Error{ErrorCode::invalid_regular_expression,
                 format("SubscribedTopicRegex `{}` is not a valid regular expression.", *regex)};
  return {};
}

std::string ConsumerGroup::holder_of(const InstanceId& instance) const {
  for (const auto& [id, member] : data_.members) {
    if (instance && member.metadata.instance_id == instance) return id;
  }
  return {};
}

ErrorCode ConsumerGroup::check_identity(const std::string& id, const InstanceId& instance) const {
  const auto holder = instance ? holder_of(instance) : id;
  if (!data_.members.contains(holder)) return ErrorCode::unknown_member_id;
  return holder == id ? ErrorCode::none : ErrorCode::fenced_instance_id;
}

bool ConsumerGroup::has_room_for(const std::string& id, const InstanceId& instance) const {
  return std::ssize(data_.members) < rules_.max_size || data_.members.contains(id) ||
         !holder_of(instance).empty();
}

ErrorCode ConsumerGroup::check_heartbeat(const ConsumerGroupHeartbeatRequest& request,
                                         const Owned& owned) const {
  const auto& id = request.member_id;
  const auto epoch = request.member_epoch;
  if (epoch == 0) {
    const bool is_known = data_.members.contains(id);
    if (!has_room_for(id, request.instance_id)) return ErrorCode::group_max_size_reached;
    if (is_known && rules_.mistakes.refuses_rejoins) return ErrorCode::fenced_member_epoch;
    const auto holder = data_.members.find(holder_of(request.instance_id));
    if (holder == data_.members.end()) return ErrorCode::none;
    const bool is_released =
        holder->second.epoch == static_leave_epoch || holder->second.metadata.classic;
    return is_released && (!is_known || holder->first == id) ? ErrorCode::none
                                                             : ErrorCode::unreleased_instance_id;
  }
  if (const auto error = check_identity(id, request.instance_id); error != ErrorCode::none)
    return error;
  const auto& member = data_.members.at(id);
  if (epoch < 0 || epoch == member.epoch) return ErrorCode::none;
  const bool missed_a_response = epoch < member.epoch && epoch == member.previous_epoch && owned &&
                                 std::ranges::includes(without_epochs(member.assigned), *owned);
  return missed_a_response ? ErrorCode::none : ErrorCode::fenced_member_epoch;
}

ErrorCode ConsumerGroup::check_epoch(const std::string& id, std::int32_t epoch) const {
  const auto found = data_.members.find(id);
  if (found == data_.members.end()) return ErrorCode::unknown_member_id;
  return epoch == found->second.epoch ? ErrorCode::none : stale_epoch_error(found->second);
}

ErrorCode ConsumerGroup::check_commit(const std::string& id, std::int32_t epoch,
                                      const TopicIdPartitions& partitions) const {
  if (epoch < 0 && data_.members.empty()) return ErrorCode::none;
  const auto error = check_epoch(id, epoch);
  if (error == ErrorCode::none || error == ErrorCode::unknown_member_id) return error;
  const auto& member = data_.members.at(id);
  if (epoch > member.epoch) return error;
  for (const auto& partition : partitions) {
    const auto& held = member.assigned.contains(partition) ? member.assigned : member.revoking;
    if (!held.contains(partition) || held.at(partition) > epoch) return error;
  }
  return ErrorCode::none;
}

// ---- membership ----

ConsumerGroupHeartbeatResponse ConsumerGroup::heartbeat(
    const ConsumerGroupHeartbeatRequest& request, const Context& context) {
  Owned owned;
  if (request.topic_partitions) owned = from_heartbeat_topics(*request.topic_partitions);
  if (const auto error = check_heartbeat(request, owned); error != ErrorCode::none)
    return {.error_code = error};
  const auto& id = request.member_id;
  ConsumerGroupHeartbeatResponse response{.member_id = id, .member_epoch = request.member_epoch};
  if (request.member_epoch == leave_epoch) {
    remove(id, removal_reasons::left, context.topics);
    return response;
  }
  Member& member = admit(id, request.instance_id);
  if (request.member_epoch == static_leave_epoch) {
    member.epoch = static_leave_epoch;
    member.revoking.clear();
    for (auto& [partition, epoch] : member.assigned) epoch = 0;
    timers_[id].rebalance.reset();
    return response;
  }
  auto metadata = member.metadata;
  metadata.classic.reset();
  if (request.instance_id) metadata.instance_id = request.instance_id;
  if (request.rack_id) metadata.rack_id = request.rack_id;
  if (request.rebalance_timeout_ms != -1)
    metadata.rebalance_timeout_ms = request.rebalance_timeout_ms;
  if (request.subscribed_topic_names) metadata.topics = *request.subscribed_topic_names;
  if (request.subscribed_topic_regex) metadata.regex = *request.subscribed_topic_regex;
  if (request.server_assignor) metadata.assignor = request.server_assignor;
  const auto before = member.assigned;
  update(id, std::move(metadata), owned, context);

  response.member_epoch = member.epoch;
  response.heartbeat_interval_ms = milliseconds(rules_.heartbeat_interval);
  const bool is_full = request.rebalance_timeout_ms != -1 && owned &&
                       (request.subscribed_topic_names || request.subscribed_topic_regex);
  if (is_full || member.assigned != before)
    response.assignment = HeartbeatAssignment{to_heartbeat_topics(without_epochs(member.assigned))};
  return response;
}

ConsumerGroupMember& ConsumerGroup::admit(const std::string& id, const InstanceId& instance) {
  if (data_.members.contains(id)) return data_.members.at(id);
  const auto predecessor = holder_of(instance);
  Member& member = data_.members[id];
  if (predecessor.empty()) {
    effects_.joined.push_back(id);
    return member;
  }
  member = data_.members.at(predecessor);
  member.epoch = member.previous_epoch = 0;
  data_.members.erase(predecessor);
  timers_.erase(predecessor);
  effects_.renamed.push_back({predecessor, id});
  return member;
}

// Source: K-GRP-44, K-GRP-45.
void ConsumerGroup::update(const std::string& id, ConsumerMetadata metadata, const Owned& owned,
                           const Context& context) {
  Member& member = data_.members.at(id);
  const auto before = topics_of(member);
  metadata.client_id = context.client_id;
  metadata.client_host = context.client_host;
  member.metadata = std::move(metadata);
  if (topics_of(member) != before || hash_of(context.topics) != data_.topics_hash)
    raise_epoch(context.topics);
  const auto has_passed = [&](std::optional<Instant> last, Duration interval) {
    return !last || context.now - *last >= interval;
  };
  if (const auto& regex = member.metadata.regex;
      !regex.empty() &&
      (!data_.regex_topics.contains(regex) || has_passed(resolved_at_, regex_refresh_interval)))
    resolve_deadline_ = context.now;
  if (data_.epoch > data_.assignment_epoch && has_passed(assigned_at_, rules_.assignment_interval))
    compute_target(context);
  reconcile(id, owned, context);
  renew_session(id, context.now);
  check_invariants(id);
}

void ConsumerGroup::check_invariants(const std::string& id) const {
  const Member& member = data_.members.at(id);
  LOGQUAKE_CHECK(member.epoch <= data_.assignment_epoch && data_.assignment_epoch <= data_.epoch,
                 "no member is ahead of the assignment, and no assignment ahead of the group");
  LOGQUAKE_CHECK(member.revoking.empty() || member.state == Member::State::unrevoked,
                 "only an unrevoked member has partitions to give up");
  LOGQUAKE_CHECK(member.revoking.empty() || timers_.at(id).rebalance.has_value(),
                 "a member gives up its partitions within its rebalance timeout");
  const auto is_assigned = [&](const auto& each) { return member.assigned.contains(each.first); };
  LOGQUAKE_CHECK(std::ranges::none_of(member.revoking, is_assigned),
                 "a member does not keep a partition that it gives up");
  LOGQUAKE_CHECK(timers_.size() == data_.members.size(), "exactly the members have sessions");
}

void ConsumerGroup::remove(const std::string& id, std::string why, const GroupTopics& topics) {
  effects_.removed.push_back({id, std::move(why)});
  data_.members.erase(id);
  timers_.erase(id);
  raise_epoch(topics);
}

// ---- assignment ----

void ConsumerGroup::raise_epoch(const GroupTopics& topics) {
  std::erase_if(data_.regex_topics, [this](const auto& resolved) {
    return std::ranges::none_of(data_.members, [&](const auto& each) {
      return each.second.metadata.regex == resolved.first;
    });
  });
  ++data_.epoch;
  data_.topics_hash = hash_of(topics);
}

std::int64_t ConsumerGroup::hash_of(const GroupTopics& topics) const {
  constexpr std::uint64_t fnv_prime = 0x100000001b3;
  auto watched = subscribed_topics();
  if (rules_.mistakes.ignores_regex_topics) {
    for (const auto& [regex, matched] : data_.regex_topics) {
      for (const auto& name : matched) watched.erase(name);
    }
  }
  std::uint64_t hash = 0;
  for (const auto& [name, topic] : topics) {
    if (!watched.contains(name)) continue;
    for (const auto part :
         {topic.id.high, topic.id.low, static_cast<std::uint64_t>(topic.partitions)})
      hash = (hash ^ part) * fnv_prime;
  }
  return static_cast<std::int64_t>(hash);
}

void ConsumerGroup::resolve_regexes(const Context& context) {
  resolve_deadline_.reset();
  resolved_at_ = context.now;
  const auto before = std::exchange(data_.regex_topics, {});
  for (const auto& [id, member] : data_.members) {
    const auto& text = member.metadata.regex;
    if (text.empty() || !data_.regex_topics.try_emplace(text).second) continue;
    const auto regex = Regex::parse(text);
    for (const auto& [name, topic] : context.topics) {
      if (regex && regex->matches(name)) data_.regex_topics[text].push_back(name);
    }
  }
  if (data_.regex_topics != before) raise_epoch(context.topics);
}

void ConsumerGroup::compute_target(const Context& context) {
  AssignorMembers members;
  for (const auto& [id, member] : data_.members) {
    members[id] = {.instance_id = member.metadata.instance_id, .target = member.target};
    for (const auto& name : topics_of(member)) {
      const auto topic = context.topics.find(name);
      if (topic != context.topics.end())
        members[id].topics[topic->second.id] = topic->second.partitions;
    }
  }
  if (assignor() == range_assignor) {
    assign_range_targets(members);
  } else {
    assign_uniform_targets(members, rules_.mistakes.extras_go_first);
  }
  TopicIdPartitions targeted;
  for (auto& [id, member] : data_.members) {
    member.target = std::move(members[id].target);
    for (const auto& partition : member.target) {
      const bool is_new = targeted.insert(partition).second;
      LOGQUAKE_CHECK(is_new, "an assignor gives a partition to one member");
      LOGQUAKE_CHECK(members[id].topics.contains(partition.topic),
                     "an assignor gives a member only partitions that it subscribes to");
    }
  }
  data_.assignment_epoch = data_.epoch;
  assigned_at_ = context.now;
}

bool ConsumerGroup::is_free(const TopicIdPartition& partition) const {
  return std::ranges::none_of(data_.members, [&](const auto& each) {
    return each.second.assigned.contains(partition) ||
           (each.second.revoking.contains(partition) && !rules_.mistakes.assigns_unrevoked);
  });
}

// Source: K-GRP-48.
void ConsumerGroup::reconcile(const std::string& id, const Owned& owned, const Context& context) {
  Member& member = data_.members.at(id);
  const auto subscribed = topics_of(member);
  const auto is_unsubscribed = [&](const TopicIdPartition& each) {
    const auto name = topic_name_in(context.topics, each.topic);
    return !name || !subscribed.contains(*name);
  };
  if (may_own_any(owned, member.revoking)) {
    for (const auto& partition : without_epochs(member.assigned)) {
      if (!is_unsubscribed(partition)) continue;
      member.revoking.insert(member.assigned.extract(partition));
      start_rebalance_timer(id, context.now);
    }
    return;
  }
  member.revoking.clear();
  timers_[id].rebalance.reset();

  auto wanted = member.target;
  std::erase_if(wanted, is_unsubscribed);
  AssignmentEpochs dropped;
  for (const auto& partition : without_epochs(member.assigned)) {
    if (wanted.erase(partition) == 0) dropped.insert(member.assigned.extract(partition));
  }
  if (may_own_any(owned, dropped)) {
    member.state = Member::State::unrevoked;
    member.previous_epoch = member.epoch;
    member.revoking = std::move(dropped);
    return start_rebalance_timer(id, context.now);
  }
  if (member.epoch != data_.assignment_epoch || member.state != Member::State::stable)
    member.previous_epoch = std::exchange(member.epoch, data_.assignment_epoch);
  member.state = Member::State::stable;
  for (const auto& partition : wanted) {
    if (is_free(partition)) {
      member.assigned[partition] = member.epoch;
    } else {
      member.state = Member::State::unreleased;
    }
  }
}

// ---- time ----

void ConsumerGroup::renew_session(const std::string& id, Instant now) {
  const auto& classic = data_.members.at(id).metadata.classic;
  timers_[id].session =
      now + (classic ? Duration(classic->session_timeout_ms * 1ms) : rules_.session_timeout);
}

void ConsumerGroup::start_rebalance_timer(const std::string& id, Instant now) {
  timers_[id].rebalance = now + data_.members.at(id).metadata.rebalance_timeout_ms * 1ms;
}

std::optional<Instant> ConsumerGroup::next_deadline() const {
  auto next = resolve_deadline_;
  for (const auto& [id, timers] : timers_)
    next = std::min(
        {timers.session, timers.rebalance.value_or(timers.session), next.value_or(timers.session)});
  return next;
}

void ConsumerGroup::on_time(const Context& context) {
  for (const auto& [id, timers] : std::map(timers_)) {
    if (timers.session <= context.now) {
      remove(id, removal_reasons::session_expired, context.topics);
    } else if (timers.rebalance && *timers.rebalance <= context.now) {
      remove(id, removal_reasons::rebalance_timeout, context.topics);
    }
  }
  if (resolve_deadline_) resolve_regexes(context);
}

}  // namespace logquake::kafka
