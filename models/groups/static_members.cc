// Members that keep their place by group.instance.id. Source: K-GRP-15, K-GRP-18.
#include <algorithm>
#include <utility>

#include "models/groups/group.h"

namespace logquake::kafka {

Group::Members::iterator Group::find_static(const InstanceId& instance) {
  if (!instance) return members_.end();
  return std::find_if(members_.begin(), members_.end(), [&](const auto& entry) {
    return entry.second.about.instance_id == instance;
  });
}

ErrorCode Group::check_member(std::string_view member, const InstanceId& instance) {
  if (instance) {
    const auto known = find_static(instance);
    if (known == members_.end()) return ErrorCode::unknown_member_id;
    if (known->first != member) return ErrorCode::fenced_instance_id;
  }
  return has(member) ? ErrorCode::none : ErrorCode::unknown_member_id;
}

Group::Member& Group::rename(Members::iterator member, const std::string& id,
                             GroupEffects& effects) {
  effects.renamed.push_back({member->first, id});
  auto node = members_.extract(member);
  if (leader_ == node.key()) leader_ = id;
  node.key() = id;
  node.mapped().about.id = id;
  return members_.insert(std::move(node)).position->second;
}

// A static member is back and does not know its id any more: it takes its own place. Source:
// K-GRP-15; Kafka 3.7, GroupCoordinator.updateStaticMemberAndRebalance().
GroupEffects Group::replace(const JoinGroupRequest& request, const JoinContext& context,
                            Members::iterator old, Instant now) {
  GroupEffects effects;
  const Swap swap{.before = old->second.about, .was_leader = leader_ == old->first};
  if (old->second.joining) {
    effects.joins.push_back(
        {*old->second.joining,
         {.error_code = ErrorCode::fenced_instance_id, .member_id = old->first}});
  }
  if (old->second.syncing) {
    effects.syncs.push_back(
        {*old->second.syncing, SyncGroupResponse{.error_code = ErrorCode::fenced_instance_id}});
  }
  Member& member = rename(old, context.new_member_id, effects);
  member.joining = context.tag;
  member.syncing.reset();
  member.about.protocols = request.protocols;
  member.about.rebalance_timeout = std::chrono::milliseconds(request.rebalance_timeout_ms);
  member.about.session_timeout = std::chrono::milliseconds(request.session_timeout_ms);
  renew_session(member, now);
  if (state_ == GroupState::preparing_rebalance) {
    maybe_complete_join(now, effects);
  } else if (state_ == GroupState::stable && protocol_ == choose_protocol()) {
    swaps_[context.new_member_id] = swap;
    if (rules_.stores_replacements) {
      effects.store = StoreGroup{
          .snapshot = snapshot(), .awaits_answer = true, .swapped_in = context.new_member_id};
    } else {
      effects.joins.push_back(swap_stored(context.new_member_id, ErrorCode::none, now).joins.at(0));
    }
  } else {
    prepare_rebalance("a static member came back", now, effects);
  }
  return effects;
}

GroupEffects Group::swap_stored(const std::string& id, ErrorCode error, Instant now) {
  GroupEffects effects;
  const auto swap = swaps_.extract(id);
  const auto found = members_.find(id);
  if (swap.empty() || found == members_.end()) return effects;
  const auto waiting = std::exchange(found->second.joining, std::nullopt);
  if (error != ErrorCode::none) {
    Member& member = rename(found, swap.mapped().before.id, effects);
    member.about = swap.mapped().before;
    renew_session(member, now);
    if (waiting) effects.joins.push_back({*waiting, {.error_code = error}});
    return effects;
  }
  if (!waiting) return effects;  // a rebalance has answered it
  const bool is_leader = leader_ == id;
  auto response = current_generation(found->second, is_leader);
  response.skip_assignment = is_leader;  // it leads on, and the assignment stands
  effects.joins.push_back({*waiting, std::move(response)});
  return effects;
}

}  // namespace logquake::kafka
