#include "models/groups/share_group.h"

#include <algorithm>
#include <set>
#include <utility>

#include "models/protocol/milliseconds.h"
#include "sim/base/check.h"

namespace logquake::kafka {
namespace {

constexpr std::size_t most_share_members = 200;     // group.share.max.size
constexpr Duration share_assignment_interval = 1s;  // group.share.assignment.interval.ms

/// Each partition gets as many members as give everybody one, and the members get equal numbers.
void share_out(const TopicIdPartitions& pool, const std::vector<TopicIdPartitions*>& targets) {
  if (pool.empty()) return;
  const std::vector partitions(pool.begin(), pool.end());
  const auto sharing = (targets.size() + pool.size() - 1) / pool.size();
  const auto places = sharing * pool.size();
  for (std::size_t place = 0; place < places; ++place)
    targets[place * targets.size() / places]->insert(partitions[place % pool.size()]);
}

TopicIdPartitions common_partitions(TopicIdPartitions some, const TopicIdPartitions& others) {
  std::erase_if(some, [&others](const auto& each) { return !others.contains(each); });
  return some;
}

}  // namespace

ShareGroup::ShareGroup(ShareGroupData data, Instant session_end) : data_(std::move(data)) {
  for (const auto& member : data_.members) session_ends_[member.id] = session_end;
}

Outcome<> ShareGroup::validate(const ShareGroupHeartbeatRequest& request) {
  constexpr std::size_t longest_id = 36;
  const auto invalid = [](const char* why) { return Error{ErrorCode::invalid_request, why}; };
  if (request.member_id.empty() || request.member_id.size() > longest_id)
    return invalid("The member id must have 1 to 36 characters.");
  if (request.group_id.empty() || request.rack_id == "")
    return invalid("The group id and the rack must not be empty.");
  if (request.member_epoch < -1) return invalid("The member epoch is invalid.");
  if (request.member_epoch == 0 &&
      request.subscribed_topic_names.value_or(std::vector<std::string>()).empty())
    return invalid("The first heartbeat must name the subscribed topics.");
  return {};
}

ShareGroupHeartbeatResponse ShareGroup::heartbeat(const ShareGroupHeartbeatRequest& request,
                                                  const Context& context) {
  const auto& id = request.member_id;
  const auto epoch = request.member_epoch;
  auto member = std::ranges::find(data_.members, id, &ShareGroupMember::id);
  if (member == data_.members.end()) {
    if (epoch >= 0 && data_.members.size() >= most_share_members)
      return {.error_code = ErrorCode::group_max_size_reached};
    if (epoch != 0) return {.error_code = ErrorCode::unknown_member_id};
    member = data_.members.insert(member, {id});
  }
  if (epoch < 0) {
    remove(id, context.topics);
    return {.member_id = id, .member_epoch = epoch};
  }
  if (epoch != 0 && epoch != member->epoch && epoch != member->previous_epoch)
    return {.error_code = ErrorCode::fenced_member_epoch};

  const auto before = *member;
  if (request.rack_id) member->rack_id = request.rack_id;
  member->client_id = context.client_id;
  member->client_host = context.client_host;
  if (const auto& names = request.subscribed_topic_names) {
    const std::set<std::string> sorted(names->begin(), names->end());
    member->topics.assign(sorted.begin(), sorted.end());
  }
  if (member->topics != before.topics ||
      to_heartbeat_topics(subscribed_partitions(context.topics)) != data_.subscribed ||
      (data_.assignment_epoch == data_.epoch && has_unassigned(context.topics)))
    raise_epoch(context.topics);
  if (data_.assignment_epoch < data_.epoch &&
      (!assigned_at_ || context.now >= *assigned_at_ + share_assignment_interval)) {
    compute_target(context.topics);
    assigned_at_ = context.now;
  }
  // Nothing is revoked first, so a member has its target at once.
  if (member->epoch != data_.assignment_epoch)
    member->previous_epoch = std::exchange(member->epoch, data_.assignment_epoch);
  member->assigned = to_heartbeat_topics(common_partitions(from_heartbeat_topics(member->target),
                                                           partitions_of(*member, context.topics)));
  session_ends_[id] = context.now + context.session_timeout;
  LOGQUAKE_CHECK(member->epoch <= data_.epoch && session_ends_.size() == data_.members.size(),
                 "no member is ahead of its group, and each has a session");

  ShareGroupHeartbeatResponse response{
      .member_id = id,
      .member_epoch = member->epoch,
      .heartbeat_interval_ms = milliseconds(context.heartbeat_interval)};
  if (request.subscribed_topic_names || member->assigned != before.assigned)
    response.assignment = HeartbeatAssignment{member->assigned};
  return response;
}

TopicIdPartitions ShareGroup::partitions_of(const ShareGroupMember& member,
                                            const GroupTopics& topics) const {
  TopicIdPartitions all;
  for (const auto& name : member.topics) {
    const auto topic = topics.find(name);
    for (std::int32_t at = 0; topic != topics.end() && at < topic->second.partitions; ++at)
      all.insert({topic->second.id, at});
  }
  return all;
}

TopicIdPartitions ShareGroup::subscribed_partitions(const GroupTopics& topics) const {
  TopicIdPartitions all;
  for (const auto& member : data_.members) all.merge(partitions_of(member, topics));
  return all;
}

bool ShareGroup::has_unassigned(const GroupTopics& topics) const {
  TopicIdPartitions assigned;
  for (const auto& member : data_.members) assigned.merge(from_heartbeat_topics(member.target));
  return !std::ranges::includes(
      assigned,
      common_partitions(subscribed_partitions(topics), from_heartbeat_topics(data_.initialized)));
}

void ShareGroup::raise_epoch(const GroupTopics& topics) {
  ++data_.epoch;
  data_.subscribed = to_heartbeat_topics(subscribed_partitions(topics));
}

// Members with the same subscription share all its partitions, and others share topic by topic.
void ShareGroup::compute_target(const GroupTopics& topics) {
  auto& members = data_.members;
  const bool is_uniform = std::ranges::all_of(
      members, [&members](const auto& each) { return each.topics == members.front().topics; });
  std::map<Uuid, TopicIdPartitions> pools;
  for (const auto& each :
       common_partitions(subscribed_partitions(topics), from_heartbeat_topics(data_.initialized)))
    pools[is_uniform ? Uuid() : each.topic].insert(each);
  std::vector<TopicIdPartitions> targets(members.size());
  for (const auto& [topic, pool] : pools) {
    std::vector<TopicIdPartitions*> subscribers;
    for (std::size_t at = 0; at < members.size(); ++at) {
      if (partitions_of(members[at], topics).contains(*pool.begin()))
        subscribers.push_back(&targets[at]);
    }
    share_out(pool, subscribers);
  }
  for (std::size_t at = 0; at < members.size(); ++at)
    members[at].target = to_heartbeat_topics(targets[at]);
  data_.assignment_epoch = data_.epoch;
}

std::map<TopicIdPartition, bool> ShareGroup::begin_initialization(const GroupTopics& topics) {
  auto known = from_heartbeat_topics(data_.initialized);
  known.insert(initializing_.begin(), initializing_.end());
  std::map<TopicIdPartition, bool> missing;
  for (const auto& each : subscribed_partitions(topics)) {
    if (known.contains(each)) continue;
    missing[each] = std::ranges::find(known, each.topic, &TopicIdPartition::topic) != known.end();
    initializing_.insert(each);
  }
  return missing;
}

void ShareGroup::end_initialization(const TopicIdPartition& partition, bool has_state) {
  initializing_.erase(partition);
  auto initialized = from_heartbeat_topics(data_.initialized);
  if (has_state) initialized.insert(partition);
  data_.initialized = to_heartbeat_topics(initialized);
}

void ShareGroup::forget_topic(const Uuid& topic) {
  std::erase_if(data_.initialized, [&topic](const auto& each) { return each.topic_id == topic; });
}

std::optional<Instant> ShareGroup::next_deadline() const {
  std::optional<Instant> next;
  for (const auto& [member, end] : session_ends_) next = std::min(next.value_or(end), end);
  return next;
}

void ShareGroup::on_time(const Context& context) {
  for (const auto& [member, end] : std::map(session_ends_)) {
    if (end <= context.now) remove(member, context.topics);
  }
}

void ShareGroup::remove(const std::string& member, const GroupTopics& topics) {
  std::erase_if(data_.members, [&member](const auto& each) { return each.id == member; });
  session_ends_.erase(member);
  raise_epoch(topics);
}

}  // namespace logquake::kafka
