#include "models/groups/group.h"

#include <algorithm>
#include <utility>

#include "models/groups/removal_reasons.h"
#include "sim/base/check.h"

namespace logquake::kafka {
namespace {

SyncGroupResponse refused_sync(ErrorCode error) { return {.error_code = error}; }

}  // namespace

std::string_view name_of(GroupState state) {
  switch (state) {
    case GroupState::empty:
      return "Empty";
    case GroupState::preparing_rebalance:
      return "PreparingRebalance";
    case GroupState::completing_rebalance:
      return "CompletingRebalance";
    case GroupState::stable:
      return "Stable";
    case GroupState::dead:
      return "Dead";
  }
  return "Dead";
}

const Bytes* StoredMember::metadata_for(std::string_view protocol) const {
  const auto found = std::find_if(protocols.begin(), protocols.end(),
                                  [&](const auto& offered) { return offered.name == protocol; });
  return found == protocols.end() ? nullptr : &found->metadata;
}

Group Group::load(std::string id, const GroupRules& rules, const GroupSnapshot& snapshot,
                  Instant now) {
  Group group(std::move(id), rules);
  group.protocol_type_ = snapshot.protocol_type;
  group.generation_ = snapshot.generation;
  group.protocol_ = snapshot.protocol;
  group.leader_ = snapshot.leader;
  for (const auto& about : snapshot.members) {
    Member member{.about = about, .has_synced = true};
    group.renew_session(member, now);
    group.members_.emplace(about.id, std::move(member));
  }
  group.state_ = group.members_.empty() ? GroupState::empty : GroupState::stable;
  group.note_subscriptions();
  return group;
}

void Group::note_subscriptions() {
  subscriptions_.clear();
  for (const auto& [id, member] : members_) subscriptions_.push_back(metadata_of(member.about));
}

std::vector<StoredMember> Group::members() const {
  std::vector<StoredMember> members;
  for (const auto& [id, member] : members_) members.push_back(member.about);
  return members;
}

Bytes Group::metadata_of(const StoredMember& member) const {
  const Bytes* metadata = protocol_ ? member.metadata_for(*protocol_) : nullptr;
  return metadata == nullptr ? Bytes{} : *metadata;
}

// ---- syncing ----

GroupEffects Group::sync(const SyncGroupRequest& request, ReplyTag tag, Instant now) {
  GroupEffects effects;
  const auto answer = [&](SyncGroupResponse response) {
    effects.syncs.push_back({tag, std::move(response)});
    return effects;
  };
  if (state_ == GroupState::dead) return answer(refused_sync(ErrorCode::coordinator_not_available));
  if (const auto error = check_member(request.member_id, request.group_instance_id);
      error != ErrorCode::none)
    return answer(refused_sync(error));
  const auto found = members_.find(request.member_id);
  if (request.generation_id != generation_)
    return answer(refused_sync(ErrorCode::illegal_generation));
  const bool other_type = request.protocol_type && *request.protocol_type != protocol_type_;
  const bool other_name = request.protocol_name && request.protocol_name != protocol_;
  if (other_type || other_name) return answer(refused_sync(ErrorCode::inconsistent_group_protocol));

  Member& member = found->second;
  if (state_ == GroupState::preparing_rebalance)
    return answer(refused_sync(ErrorCode::rebalance_in_progress));
  member.has_synced = true;
  renew_session(member, now);
  if (state_ == GroupState::stable) {
    return answer({.protocol_type = protocol_type_,
                   .protocol_name = protocol_,
                   .assignment = member.about.assignment});
  }
  if (member.syncing) {
    effects.syncs.push_back({*member.syncing, refused_sync(ErrorCode::rebalance_in_progress)});
  }
  member.syncing = tag;
  if (leader_ != member.about.id || storing_) return effects;
  storing_.emplace();
  for (const auto& [id, other] : members_) (*storing_)[id] = {};
  for (const auto& given : request.assignments) {
    if (has(given.member_id)) (*storing_)[given.member_id] = given.assignment;
  }
  effects.store = StoreGroup{.snapshot = snapshot(), .awaits_answer = true};
  return effects;
}

GroupEffects Group::stored(Generation generation, ErrorCode error, Instant now) {
  GroupEffects effects;
  if (state_ != GroupState::completing_rebalance || generation != generation_ || !storing_)
    return effects;
  if (error != ErrorCode::none) {
    fail_syncs(error, effects);
    prepare_rebalance(removal_reasons::assignment_not_stored, now, effects);
    return effects;
  }
  change_to(GroupState::stable, "the assignment is stored", effects);
  for (auto& [id, member] : members_) {
    member.about.assignment = std::move((*storing_)[id]);
    if (!member.syncing) continue;
    effects.syncs.push_back({*member.syncing,
                             {.protocol_type = protocol_type_,
                              .protocol_name = protocol_,
                              .assignment = member.about.assignment}});
    member.syncing.reset();
    renew_session(member, now);
  }
  storing_.reset();
  return effects;
}

void Group::fail_syncs(ErrorCode error, GroupEffects& effects) {
  for (auto& [id, member] : members_) {
    member.about.assignment.clear();
    if (!member.syncing) continue;
    effects.syncs.push_back({*member.syncing, refused_sync(error)});
    member.syncing.reset();
  }
}

bool Group::awaits_syncs() const {
  return std::any_of(members_.begin(), members_.end(),
                     [](const auto& entry) { return !entry.second.has_synced; });
}

void Group::pass_sync_deadline(Instant now, GroupEffects& effects) {
  sync_deadline_.reset();
  for (auto at = members_.begin(); at != members_.end();) {
    const auto member = at++;
    if (!member->second.has_synced) forget(member, removal_reasons::did_not_sync, effects);
  }
  prepare_rebalance(removal_reasons::members_did_not_sync, now, effects);
}

// ---- staying and leaving ----

ErrorCode Group::heartbeat(std::string_view id, Generation generation, Instant now,
                           const InstanceId& instance) {
  if (state_ == GroupState::dead) return ErrorCode::coordinator_not_available;
  if (const auto error = check_member(id, instance); error != ErrorCode::none) return error;
  const auto member = members_.find(id);
  if (generation != generation_) return ErrorCode::illegal_generation;
  renew_session(member->second, now);
  return state_ == GroupState::preparing_rebalance ? ErrorCode::rebalance_in_progress
                                                   : ErrorCode::none;
}

ErrorCode Group::check_commit(std::string_view id, Generation generation, Instant now,
                              const InstanceId& instance) {
  if (state_ == GroupState::dead) return ErrorCode::coordinator_not_available;
  if (state_ == GroupState::empty && generation < Generation{0}) return ErrorCode::none;
  if (const auto error = check_member(id, instance); error != ErrorCode::none) return error;
  const auto member = members_.find(id);
  if (generation != generation_) return ErrorCode::illegal_generation;
  if (state_ == GroupState::completing_rebalance) return ErrorCode::rebalance_in_progress;
  renew_session(member->second, now);
  return ErrorCode::none;
}

ErrorCode Group::leave(const std::string& id, Instant now, GroupEffects& effects,
                       const InstanceId& instance) {
  if (state_ == GroupState::dead) return ErrorCode::coordinator_not_available;
  if (id.empty()) {
    const auto named = find_static(instance);
    if (named == members_.end()) return ErrorCode::unknown_member_id;
    remove(named, "was removed", now, effects);
    return ErrorCode::none;
  }
  if (pending_.erase(id) > 0) {
    maybe_complete_join(now, effects);
    return ErrorCode::none;
  }
  if (const auto error = check_member(id, instance); error != ErrorCode::none) return error;
  remove(members_.find(id), removal_reasons::left, now, effects);
  return ErrorCode::none;
}

void Group::remove(Members::iterator member, std::string why, Instant now, GroupEffects& effects) {
  std::string reason = "a member " + why;
  forget(member, std::move(why), effects);
  if (state_ == GroupState::stable || state_ == GroupState::completing_rebalance) {
    prepare_rebalance(std::move(reason), now, effects);
  } else {
    maybe_complete_join(now, effects);
  }
}

void Group::forget(Members::iterator member, std::string why, GroupEffects& effects) {
  const std::string id = member->first;
  if (member->second.joining) {
    effects.joins.push_back(
        {*member->second.joining, JoinGroupResponse{.error_code = ErrorCode::unknown_member_id}});
  }
  if (member->second.syncing) {
    effects.syncs.push_back({*member->second.syncing, refused_sync(ErrorCode::unknown_member_id)});
  }
  members_.erase(member);
  effects.removed.push_back({id, std::move(why)});
  if (leader_ != id) return;
  // Whoever has rejoined, or else whoever is there (K-GRP-3).
  leader_.reset();
  for (const auto& [other, about] : members_) {
    if (!leader_ || (about.joining && !members_.at(*leader_).joining)) leader_ = other;
  }
}

// ---- time ----

std::optional<Instant> Group::next_deadline() const {
  std::optional<Instant> next;
  const auto consider = [&](Instant deadline) {
    next = next ? std::min(*next, deadline) : deadline;
  };
  for (const auto& [id, until] : pending_) consider(until);
  for (const auto& [id, member] : members_) {
    if (member.is_new || !member.is_waiting()) consider(member.session_end);
  }
  if (join_deadline_) consider(*join_deadline_);
  if (sync_deadline_ && awaits_syncs()) consider(*sync_deadline_);
  return next;
}

GroupEffects Group::on_time(Instant now) {
  GroupEffects effects;
  if (std::erase_if(pending_, [&](const auto& entry) { return entry.second <= now; }) > 0) {
    maybe_complete_join(now, effects);
  }
  std::vector<std::string> expired;
  for (const auto& [id, member] : members_) {
    if ((member.is_new || !member.is_waiting()) && member.session_end <= now) expired.push_back(id);
  }
  for (const auto& id : expired) {
    // An earlier one's removal may have completed the rebalance and renewed this session.
    const auto member = members_.find(id);
    if (member == members_.end() || member->second.session_end > now) continue;
    remove(member, removal_reasons::session_expired, now, effects);
  }
  if (join_deadline_ && *join_deadline_ <= now) pass_join_deadline(now, effects);
  if (sync_deadline_ && *sync_deadline_ <= now) {
    if (awaits_syncs()) {
      pass_sync_deadline(now, effects);
    } else {
      sync_deadline_.reset();
    }
  }
  return effects;
}

GroupEffects Group::unload() {
  GroupEffects effects;
  for (auto& [id, member] : members_) {
    if (member.joining) {
      effects.joins.push_back(
          {*member.joining, {.error_code = ErrorCode::not_coordinator, .member_id = id}});
    }
    member.joining.reset();
  }
  fail_syncs(ErrorCode::not_coordinator, effects);
  state_ = GroupState::dead;
  join_deadline_.reset();
  sync_deadline_.reset();
  pending_.clear();
  members_.clear();
  return effects;
}

GroupEffects Group::rebalance(std::string why, Instant now) {
  GroupEffects effects;
  prepare_rebalance(std::move(why), now, effects);
  return effects;
}

// ---- helpers ----

void Group::change_to(GroupState state, std::string why, GroupEffects& effects) {
  LOGQUAKE_CHECK(state_ != GroupState::dead, "a dead group stays dead");
  LOGQUAKE_CHECK(state == GroupState::preparing_rebalance ||
                     state_ == (state == GroupState::stable ? GroupState::completing_rebalance
                                                            : GroupState::preparing_rebalance),
                 "a group changes its state in the order of a rebalance");
  LOGQUAKE_CHECK(
      state == GroupState::preparing_rebalance || members_.empty() == (state == GroupState::empty),
      "a rebalance ends as Empty exactly if no member is left");
  LOGQUAKE_CHECK(state == GroupState::preparing_rebalance || members_.empty() ||
                     (protocol_ && leader_ && members_.contains(*leader_)),
                 "a generation with members has a protocol, and one of them leads");
  LOGQUAKE_CHECK(join_deadline_.has_value() == (state == GroupState::preparing_rebalance),
                 "only the join phase has a join deadline");
  state_ = state;
  effects.changes.push_back({.state = state, .generation = generation_, .why = std::move(why)});
}

Duration Group::rebalance_timeout() const {
  Duration longest{};
  for (const auto& [id, member] : members_)
    longest = std::max(longest, member.about.rebalance_timeout);
  return longest;
}

GroupSnapshot Group::snapshot() const {
  GroupSnapshot snapshot{.protocol_type = protocol_type_,
                         .generation = generation_,
                         .protocol = protocol_,
                         .leader = leader_};
  for (const auto& [id, member] : members_) {
    StoredMember stored = member.about;
    stored.protocols = {{.name = protocol_.value_or(""), .metadata = metadata_of(member.about)}};
    if (storing_) stored.assignment = storing_->at(id);
    snapshot.members.push_back(std::move(stored));
  }
  return snapshot;
}

}  // namespace logquake::kafka
