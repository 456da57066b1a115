// The consumer as a member of its group: what it gives up and gets in rebalances, and what it
// assigns to all members while it leads them.
#include <algorithm>
#include <utility>

#include "models/client/consumer_core.h"
#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/client/probes.h"
#include "models/groups/rebalance.h"
#include "models/groups/sticky_assignor.h"
#include "models/protocol/consumer_protocol.h"
#include "sim/base/check.h"
#include "sim/base/hot.h"

namespace logquake::kafka {
namespace {

// Only for the defect consumer.stick-at-any-price.
Assignments assign_without_moving(const std::map<std::string, std::int32_t>& partition_counts,
                                  std::vector<GroupMember> members) {
  std::map<TopicPartition, std::string> owners;
  for (const auto& member : members) {
    for (const auto& partition : member.owned) owners.try_emplace(partition, member.member_id);
  }
  Assignments kept;
  for (const auto& [member, partitions] : assign_stickily(partition_counts, std::move(members))) {
    kept.try_emplace(member);
    for (const auto& partition : partitions)
      kept[owners.try_emplace(partition, member).first->second].push_back(partition);
  }
  return kept;
}

}  // namespace

// Source: K-CON-3.
Outcome<> ConsumerCore::keep_group() {
  if (heartbeat_) return keep_consumer_group();
  group_->note_poll();
  if (group_->take_lost()) lose_partitions();
  if (auto fatal = group_->take_fatal()) return *fatal;
  // Whoever keeps partitions takes its last assignment before it joins again.
  if (protocol_ == RebalanceProtocol::cooperative) {
    if (const auto taken = take_assignment(); !taken) return taken;
  }
  if (pattern_ && !has_matched_) return {};  // nobody knows yet what to read
  const bool has_topics_changed =
      topics_ != joined_topics_ ||
      (group_->is_leader() && partition_counts(group_topics_) != assigned_counts_);
  if (!is_prepared_ && has_topics_changed) group_->request_rejoin();
  if (group_->needs_join() && !group_->is_joining()) {
    if (!is_prepared_) prepare_join();
    is_prepared_ = true;
    joined_topics_ = topics_;
    group_->join(offered_protocols());
  }
  return take_assignment();
}

std::vector<JoinGroupProtocol> ConsumerCore::offered_protocols() const {
  if (own_assignor_) {
    const ConsumerSubscription subscription{{topics_.begin(), topics_.end()},
                                            owned(),
                                            own_assignor_->user_data(),
                                            group_->generation()};
    return {{own_assignor_->name, encode(subscription)}};
  }
  std::vector<JoinGroupProtocol> protocols;
  for (const auto* assignor : assignors_) {
    const auto subscription =
        memory_.subscription(*assignor, {topics_.begin(), topics_.end()}, owned());
    protocols.push_back({std::string(assignor->name), encode(subscription)});
  }
  return protocols;
}

std::vector<TopicPartition> ConsumerCore::owned() const {
  return without(positions_.assigned(), mistakes_.still_read);
}

void ConsumerCore::prepare_join() {
  if (owned().empty()) return;
  await_async_commits(config_.client.request_timeout);  // while they are still a member's
  commit_before_revocation();
  if (group_->take_lost()) return lose_partitions();
  revoke(revoked_before_join(protocol_, owned(), topics_));
}

void ConsumerCore::prepare_leave() {
  if (owned().empty()) return;
  commit_before_revocation();
  // In the midst of a rebalance nobody knows whose they are.
  if (group_->take_lost() || group_->is_joining()) return lose_partitions();
  revoke(owned());
}

// As Java: for at most the rebalance timeout, and the rebalance goes on whatever came of it.
void ConsumerCore::commit_before_revocation() {
  if (!config_.enable_auto_commit || group_->generation() == no_generation) return;
  const auto timeout = std::min(config_.max_poll_interval, config_.client.default_api_timeout);
  // Java sends its commits in order, so an older asynchronous one never overwrites this one.
  await_async_commits(timeout);
  to_commit_.reset();  // what still waits there is older
  if (group_->generation() != no_generation)
    (void)group_->commit(positions_.consumed(), true, timeout);
}

void ConsumerCore::revoke(const std::vector<TopicPartition>& revoked) {
  if (revoked.empty()) return;
  if (listener_.on_revoked) listener_.on_revoked(revoked);
  node_.record(client::PartitionsRevoked{config_.client.client_id, config_.group_id,
                                         group_->member_id(), group_->generation(), false,
                                         revoked});
  if (mistakes_.keeps_revoked && protocol_ == RebalanceProtocol::cooperative) {
    mistakes_.still_read.insert(mistakes_.still_read.end(), revoked.begin(), revoked.end());
  } else {
    positions_.assign(without(positions_.assigned(), revoked));
  }
}

void ConsumerCore::lose_partitions() {
  const auto owned = this->owned();
  is_prepared_ = true;  // nothing is left to give up
  to_commit_.reset();   // others commit them now
  memory_.on_lost();
  node_.probe(partitions_lost);
  if (owned.empty()) return;
  if (listener_.on_lost) {
    listener_.on_lost(owned);
  } else if (listener_.on_revoked) {
    listener_.on_revoked(owned);
  }
  node_.record(client::PartitionsRevoked{config_.client.client_id, config_.group_id,
                                         group_->member_id(), group_->generation(), true, owned});
  positions_.assign({});
}

Outcome<> ConsumerCore::take_assignment() {
  const auto bytes = group_->take_assignment();
  if (!bytes) return {};
  const auto assignment = decode_assignment(*bytes);
  if (!assignment) return assignment.error();
  is_prepared_ = false;
  group_metadata_ = {config_.group_id, group_->generation(), group_->member_id(),
                     config_.group_instance_id};
  const auto& assigned = assignment->partitions;
  const bool is_wanted = std::all_of(assigned.begin(), assigned.end(),
                                     [&](const auto& each) { return reads(each.topic); });
  if (!is_wanted) {  // the subscription has changed since
    group_->request_rejoin();
    return {};
  }
  // The leader may know topics of the pattern that this member has not met.
  for (const auto& partition : assigned) {
    topics_.insert(partition.topic);
    joined_topics_.insert(partition.topic);
  }
  const Rebalance rebalance(owned(), assigned);
  if (rebalance.must_join_again()) {
    revoke(rebalance.revoked);
    group_->request_rejoin();
  }
  if (own_assignor_) {
    own_assignor_->on_assignment(user_data_of_assignment(*bytes));
  } else {
    memory_.on_assigned(*find_assignor(group_->protocol()), assigned, group_->generation());
  }
  start_reading(assigned, rebalance.added);
  return {};
}

void ConsumerCore::start_reading(const std::vector<TopicPartition>& assigned,
                                 const std::vector<TopicPartition>& added) {
  mistakes_.still_read = without(mistakes_.still_read, assigned);
  auto read = assigned;
  read.insert(read.end(), mistakes_.still_read.begin(), mistakes_.still_read.end());
  positions_.assign(read);
  node_.record(client::PartitionsAssigned{config_.client.client_id, config_.group_id,
                                          group_->member_id(), group_->generation(), assigned});
  if (!config_.client.library->has_free_commit_timer)
    next_auto_commit_ = node_.now() + config_.auto_commit_interval;
  want_topics();
  follow_metadata();
  // A partition without a known leader would otherwise wait for metadata.max.age.ms.
  if (std::ranges::any_of(assigned,
                          [this](const auto& each) { return !cluster_.metadata().leader(each); }))
    cluster_.wake();
  is_in_on_assigned_ = true;
  if (listener_.on_assigned) listener_.on_assigned(added);
  is_in_on_assigned_ = false;
  wake();
}

LOGQUAKE_HOT std::map<std::string, std::int32_t> ConsumerCore::partition_counts(
    const std::set<std::string>& topics) const {
  std::map<std::string, std::int32_t> counts;
  for (const auto& topic : topics) {
    if (const auto count = cluster_.metadata().partition_count(topic)) counts[topic] = *count;
  }
  return counts;
}

// Without this, partitions that are added later would never be assigned. Source: K-GRP-15.
void ConsumerCore::watch_topics_of(const std::vector<JoinGroupMember>& members) {
  if (own_assignor_) return;
  group_topics_.clear();
  for (const auto& member : members) {
    if (const auto subscription = decode_subscription(member.metadata))
      group_topics_.insert(subscription->topics.begin(), subscription->topics.end());
  }
  want_topics();
  if (partition_counts(group_topics_).size() < group_topics_.size()) (void)cluster_.refresh();
  assigned_counts_ = partition_counts(group_topics_);
}

// Runs on the group's task, while the coordinator waits for this member's SyncGroup.
std::map<std::string, Bytes> ConsumerCore::assign_members(
    const std::string& protocol, const std::vector<JoinGroupMember>& members) {
  if (own_assignor_) {
    // The topics that the assignor is about to create are no reason for another rebalance.
    assigned_counts_ = partition_counts(topics_);
    group_topics_.clear();
    for (const auto& [topic, count] : assigned_counts_) group_topics_.insert(topic);
    return assign_by_own(members);
  }
  const auto* assignor = find_assignor(protocol);
  LOGQUAKE_CHECK(assignor != nullptr, "the coordinator chooses what every member has offered");
  std::vector<GroupMember> subscribed;
  group_topics_.clear();
  for (const auto& member : members) {
    const auto subscription = decode_subscription(member.metadata);
    if (!subscription) continue;  // another client's bytes: it gets nothing
    subscribed.push_back(
        read_member(*assignor, member.member_id, member.group_instance_id, *subscription));
    group_topics_.insert(subscription->topics.begin(), subscription->topics.end());
  }
  want_topics();
  (void)cluster_.refresh();  // what is known serves where nobody answers
  assigned_counts_ = partition_counts(group_topics_);
  if (assigned_counts_.size() < group_topics_.size()) cluster_.request_refresh();
  auto assign = assignor->assign;
  const bool is_cooperative = assignor->name == cooperative_sticky_assignor;
  if (mistakes_.assigns_at_once && is_cooperative) assign = assign_stickily;
  if (mistakes_.sticks_at_any_price && (is_cooperative || assignor->name == sticky_assignor))
    assign = assign_without_moving;
  std::map<std::string, Bytes> assignments;
  for (const auto& [member, partitions] : assign(assigned_counts_, std::move(subscribed)))
    assignments[member] = encode(ConsumerAssignment{partitions});
  return assignments;
}

std::map<std::string, Bytes> ConsumerCore::assign_by_own(
    const std::vector<JoinGroupMember>& members) {
  std::vector<OwnAssignor::Member> subscribed;
  for (const auto& member : members) {
    const auto subscription = decode_subscription(member.metadata);
    if (!subscription) continue;  // another client's bytes: it gets nothing
    subscribed.push_back({member.member_id, subscription->owned_partitions,
                          subscription->user_data.value_or(Bytes())});
  }
  std::map<std::string, Bytes> assignments;
  for (const auto& [member, share] : own_assignor_->assign(subscribed))
    assignments[member] = encode(ConsumerAssignment{share.partitions}, share.user_data);
  return assignments;
}

}  // namespace logquake::kafka
