#include "scenarios/kafka/checkers/expected_consumer_group.h"

#include "models/groups/removal_reasons.h"
#include "scenarios/kafka/views/topic_identity.h"

namespace logquake::scenario {
namespace {

const kafka::ConsumerShare* member_share(const kafka::ConsumerGroupUpdated* group,
                                         const std::string& member) {
  if (group == nullptr) return nullptr;
  const auto found = std::ranges::find(group->members, member, &kafka::ConsumerShare::member);
  return found == group->members.end() ? nullptr : &*found;
}

// Events name topics and records have their ids. Both sort by id, so the partition numbers suffice.
std::string group_summary(const kafka::ConsumerGroupUpdated& group) {
  auto text = format("{}/{}", group.epoch, group.assignment_epoch);
  for (const auto& share : group.members) {
    text += format(" {}@{}", share.member, share.epoch);
    for (const auto* partitions : {&share.assigned, &share.revoking, &share.target}) {
      for (const auto& each : *partitions) text += format("-{}", each.partition);
      text += ';';
    }
  }
  return text;
}

std::string group_summary(const kafka::ConsumerGroupData& group) {
  auto text = format("{}/{}", group.epoch, group.assignment_epoch);
  for (const auto& [id, member] : group.members) {
    text += format(" {}@{}", id, member.epoch);
    for (const auto& partitions :
         {without_epochs(member.assigned), without_epochs(member.revoking), member.target}) {
      for (const auto& each : partitions) text += format("-{}", each.partition);
      text += ';';
    }
  }
  return text;
}

std::optional<std::set<kafka::TopicPartition>> named_heartbeat_partitions(
    const std::vector<kafka::HeartbeatTopic>& topics,
    const ExpectedConsumerGroup::TopicNames& names) {
  std::set<kafka::TopicPartition> partitions;
  for (const auto& topic : topics) {
    if (!names.contains(topic.topic_id)) return std::nullopt;
    for (const auto number : topic.partitions)
      partitions.insert({names.at(topic.topic_id), number});
  }
  return partitions;
}

bool has_only_subscribed(const kafka::ConsumerShare& share) {
  for (const auto* partitions : {&share.assigned, &share.revoking, &share.target}) {
    for (const auto& each : *partitions) {
      if (std::ranges::count(share.topics, each.topic) == 0) return false;
    }
  }
  return true;
}

}  // namespace

void ExpectedConsumerGroup::on_stored(const kafka::ConsumerGroupValues& values, kafka::Offset at) {
  stored_[at] = values.empty() ? "" : group_summary(kafka::decode_consumer_group(values));
}

void ExpectedConsumerGroup::end() {
  state_.reset();
  sessions_.clear();
  assigned_at_.reset();
}

void ExpectedConsumerGroup::on_update(const kafka::ConsumerGroupUpdated& fact,
                                      const Preconditions& step) {
  const auto before = std::exchange(state_, std::make_shared<kafka::ConsumerGroupUpdated>(fact));
  summaries_.push_back(group_summary(fact));
  if (summaries_.size() == 1 && !stored_.empty() && !stored_.rbegin()->second.empty())
    step.require(stored_.rbegin()->second == summaries_.back(), "K-GRP-50",
                 "it is loaded in another state than its log has");
  if (const auto open = open_.find(std::exchange(handling_, nullptr));
      open != open_.end() && open->second.at == step.event.at) {
    open->second.after = state_;
    open->second.version = summaries_.size() - 1;
  }
  bool must_rise = std::exchange(has_lost_member_, false);
  for (const auto& share : fact.members) {
    const auto* old = member_share(before.get(), share.member);
    if (old == nullptr) {
      sessions_[share.member] = {step.now(), step.now()};
      continue;
    }
    must_rise = must_rise || old->topics != share.topics;
    if (old->epoch < share.epoch) sessions_[share.member].missed_epoch = old->epoch;
  }
  if (!before) return;
  step.require(!must_rise || fact.epoch > before->epoch, "K-GRP-44",
               "its members or subscriptions change within one group epoch");
  if (fact.assignment_epoch == before->assignment_epoch) return;
  step.require(
      fact.assignment_epoch == fact.epoch && (!assigned_at_ || step.now() - *assigned_at_ >= 1s),
      "K-GRP-45", "a target is computed for an old epoch, or within the assignment interval");
  assigned_at_ = step.now();
}

void ExpectedConsumerGroup::on_removed(const kafka::GroupMemberRemoved& fact,
                                       const Preconditions& step) {
  const auto* share = member_share(state_.get(), fact.member);
  if (share == nullptr) return;
  has_lost_member_ = true;
  if (fact.why != kafka::removal_reasons::left) handling_ = nullptr;
  if (share->is_classic) return;
  step.require(fact.why != kafka::removal_reasons::session_expired ||
                   step.now() - sessions_[fact.member].renewed >= state_->session_timeout_ms * 1ms,
               "K-GRP-50", "a session expires early", fact.member);
  step.require(fact.why != kafka::removal_reasons::rebalance_timeout || !share->revoking.empty(),
               "K-GRP-48", "a member with nothing to revoke exceeds its rebalance timeout",
               fact.member);
  sessions_.erase(fact.member);
}

void ExpectedConsumerGroup::on_request(const sim::Payload& request, const Preconditions& step) {
  handling_ = &request;
  if (!state_) return;
  auto& open = open_[&request] = {step.event.at, state_, state_, summaries_.size() - 1};
  const auto* heartbeat = request.as<kafka::ConsumerGroupHeartbeatRequest>();
  if (heartbeat == nullptr) return;
  const auto now = step.now();
  bool is_overdue = false;
  for (const auto& share : state_->members) {
    auto& session = sessions_[share.member];
    is_overdue =
        is_overdue || (!share.is_classic && now - session.named > state_->session_timeout_ms * 1ms);
    if (share.member != heartbeat->member_id) continue;
    open.missed_epoch = std::exchange(session.missed_epoch, 0);
    session.named = now;
    if (share.epoch > 0 && share.epoch == heartbeat->member_epoch) session.renewed = now;
  }
  step.require(!timer_.is_missed(is_overdue, now), "K-GRP-50",
               "a session timeout has passed without effect");
}

void ExpectedConsumerGroup::on_response(const sim::Payload& request, const sim::Payload& response,
                                        kafka::Offset high_watermark, const TopicNames& names,
                                        const Preconditions& step) {
  const auto found = open_.extract(&request);
  if (found.empty()) return;
  const Open& open = found.mapped();
  const auto check_classic = [&](const auto& asked, kafka::ErrorCode error) {
    if (error != kafka::ErrorCode::none) return;
    const auto* share = member_share(open.before.get(), asked.member_id);
    step.require(share != nullptr && share->is_classic &&
                     share->epoch == asked.generation_id.value() &&
                     (share->epoch == open.before->assignment_epoch || !share->revoking.empty()),
                 "K-GRP-55", "a classic member that must rejoin gets no error", asked.member_id);
    check_replicated(open, high_watermark, step);
  };
  if (const auto* answer = response.as<kafka::ConsumerGroupHeartbeatResponse>()) {
    check_heartbeat(open, *request.as<kafka::ConsumerGroupHeartbeatRequest>(), *answer, names,
                    step);
    if (answer->error_code == kafka::ErrorCode::none) check_replicated(open, high_watermark, step);
  } else if (const auto* heartbeat = response.as<kafka::HeartbeatResponse>()) {
    check_classic(*request.as<kafka::HeartbeatRequest>(), heartbeat->error_code);
  } else if (const auto* synced = response.as<kafka::SyncGroupResponse>()) {
    check_classic(*request.as<kafka::SyncGroupRequest>(), synced->error_code);
  }
}

void ExpectedConsumerGroup::check_replicated(const Open& open, kafka::Offset high_watermark,
                                             const Preconditions& step) {
  const auto above = stored_.lower_bound(high_watermark);
  if (above != stored_.begin()) {
    const auto& latest = stored_.erase(stored_.begin(), std::prev(above))->second;
    const auto since = summaries_.begin() + static_cast<std::ptrdiff_t>(open.version);
    if (latest.empty() || std::find(since, summaries_.end(), latest) != summaries_.end()) return;
  }
  step.fail("K-GRP-42", "a member is answered before the group's state is replicated", {});
}

void ExpectedConsumerGroup::check_heartbeat(const Open& open,
                                            const kafka::ConsumerGroupHeartbeatRequest& request,
                                            const kafka::ConsumerGroupHeartbeatResponse& response,
                                            const TopicNames& names, const Preconditions& step) {
  const auto& id = request.member_id;
  const auto epoch = request.member_epoch;
  if (epoch < 0 || id.empty()) return;
  const auto* before = member_share(open.before.get(), id);
  const auto* after = member_share(open.after.get(), id);
  const auto& reported = request.topic_partitions;
  // Partitions are compared by name, so each topic must have one.
  const bool has_names = !names.empty() && before != nullptr && after != nullptr &&
                         has_only_subscribed(*before) && has_only_subscribed(*after);
  auto owned = reported && has_names ? named_heartbeat_partitions(*reported, names) : std::nullopt;
  const bool owns_no_more = owned && std::ranges::all_of(*owned, [&](const auto& each) {
                              return std::ranges::count(before->assigned, each) > 0;
                            });
  if (response.error_code == kafka::ErrorCode::fenced_member_epoch && epoch > 0 &&
      before != nullptr)
    step.require(epoch != before->epoch && (epoch != open.missed_epoch || !owns_no_more),
                 "K-GRP-41", "a member is fenced that has at most missed one response", id);
  if (response.error_code != kafka::ErrorCode::none) return;
  step.require(epoch == 0 || (before != nullptr &&
                              (epoch == before->epoch ||
                               (epoch < before->epoch && reported && (!owned || owns_no_more)))),
               "K-GRP-41", "a heartbeat with a stale member epoch is accepted", id);
  step.require(after != nullptr && after->epoch == response.member_epoch, "K-GRP-47",
               "a heartbeat does not return its member's epoch", id);
  if (!has_names) return;
  const bool is_full = reported && request.rebalance_timeout_ms != -1 &&
                       (request.subscribed_topic_names || request.subscribed_topic_regex);
  const auto told = response.assignment
                        ? named_heartbeat_partitions(response.assignment->topic_partitions, names)
                        : std::nullopt;
  step.require(
      response.assignment.has_value() == (is_full || before->assigned != after->assigned) &&
          (!told || std::ranges::is_permutation(*told, after->assigned)),
      "K-GRP-47", "a heartbeat returns an assignment that is missing, wrong or not due", id);
  if (open.before == open.after && after->epoch == open.after->assignment_epoch &&
      after->revoking.empty() && after->assigned == after->target)
    return;
  if (!reported) {
    owned.emplace(before->assigned.begin(), before->assigned.end());
    owned->insert(before->revoking.begin(), before->revoking.end());
  }
  if (owned) check_reconciled(*before, *after, *open.after, *owned, step);
}

void ExpectedConsumerGroup::check_reconciled(const kafka::ConsumerShare& before,
                                             const kafka::ConsumerShare& after,
                                             const kafka::ConsumerGroupUpdated& group,
                                             const Partitions& owned, const Preconditions& step) {
  const auto is_owned = [&](const kafka::TopicPartition& each) { return owned.contains(each); };
  const auto is_dropped = [&](const kafka::TopicPartition& each) {
    return std::ranges::count(after.target, each) == 0;
  };
  const auto is_taken = [&](const kafka::TopicPartition& each) {
    return std::ranges::any_of(group.members, [&](const auto& other) {
      return other.member != after.member &&
             std::ranges::count(other.assigned, each) + std::ranges::count(other.revoking, each) >
                 0;
    });
  };
  auto wanted = before;
  if (std::ranges::none_of(before.revoking, is_owned)) {
    wanted.revoking = before.assigned;
    std::erase_if(wanted.revoking, std::not_fn(is_dropped));
    std::erase_if(wanted.assigned, is_dropped);
    if (std::ranges::none_of(wanted.revoking, is_owned)) {
      wanted = {.epoch = group.assignment_epoch, .assigned = after.target};
      std::erase_if(wanted.assigned, is_taken);
    }
  }
  step.require(after.epoch == wanted.epoch && after.assigned == wanted.assigned &&
                   after.revoking == wanted.revoking,
               "K-GRP-48",
               "a member's epoch and partitions do not follow from its target and what it owns",
               after.member);
}

}  // namespace logquake::scenario
