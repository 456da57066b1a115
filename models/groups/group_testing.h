// What the tests of groups share: a group that is told what happens, step by step.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/groups/group.h"

namespace logquake::kafka::testing {

/// A group, a clock, and everything that was answered so far.
class GroupStory {
 public:
  explicit GroupStory(const GroupRules& rules = {}) : group("g", rules) {}

  struct Joiner {
    std::string id;
    std::string protocol = "range";
    std::string metadata = "m";
    std::vector<std::string> more_protocols = {};
    Duration session = 10s;
    Duration rebalance = 60s;
    bool requires_id = false;
  };

  ReplyTag join(const Joiner& joiner) {
    JoinGroupRequest request{.group_id = "g",
                             .session_timeout_ms = milliseconds(joiner.session),
                             .rebalance_timeout_ms = milliseconds(joiner.rebalance),
                             .protocol_type = "consumer",
                             .protocols = {{joiner.protocol, to_bytes(joiner.metadata)}}};
    for (const auto& name : joiner.more_protocols)
      request.protocols.push_back({name, to_bytes(joiner.metadata)});
    if (group.has(joiner.id) || joiner.requires_id) request.member_id = joiner.id;
    return join(request, joiner.id, joiner.requires_id);
  }
  ReplyTag join(const JoinGroupRequest& request, const std::string& new_id,
                bool requires_id = false) {
    ++last_tag;
    take(group.join(request,
                    {.tag = last_tag,
                     .client_id = "c",
                     .new_member_id = new_id,
                     .requires_member_id = requires_id},
                    now));
    return last_tag;
  }
  ReplyTag sync(const std::string& id, std::vector<SyncGroupAssignment> assignments = {}) {
    ++last_tag;
    take(group.sync({.group_id = "g",
                     .generation_id = group.generation(),
                     .member_id = id,
                     .assignments = std::move(assignments)},
                    last_tag, now));
    return last_tag;
  }
  void stored(ErrorCode error = ErrorCode::none) {
    take(group.stored(group.generation(), error, now));
  }
  ErrorCode heartbeat(const std::string& id) {
    return group.heartbeat(id, group.generation(), now);
  }
  ErrorCode leave(const std::string& id) {
    GroupEffects effects;
    const auto error = group.leave(id, now, effects);
    take(std::move(effects));
    return error;
  }
  /// Lets time pass, stopping at every deadline on the way.
  void wait(Duration duration) {
    const Instant end = now + duration;
    for (auto next = group.next_deadline(); next && *next <= end; next = group.next_deadline()) {
      now = std::max(now, *next);
      take(group.on_time(now));
    }
    now = end;
  }
  /// A group of these members, assigned and stable.
  void settle(const std::vector<std::string>& ids) {
    for (const auto& id : ids) join({.id = id});
    wait(6s);
    for (const auto& id : ids) {
      std::vector<SyncGroupAssignment> assignments;
      if (id == group.leader()) assignments.push_back({ids[0], to_bytes("all")});
      sync(id, assignments);
    }
    stored();
  }

  const JoinGroupResponse* joined(ReplyTag tag) const { return find(joins, tag); }
  const SyncGroupResponse* synced(ReplyTag tag) const { return find(syncs, tag); }
  ErrorCode join_error(ReplyTag tag) const {
    return joined(tag) == nullptr ? ErrorCode::none : joined(tag)->error_code;
  }
  ErrorCode sync_error(ReplyTag tag) const {
    return synced(tag) == nullptr ? ErrorCode::none : synced(tag)->error_code;
  }

  Group group;
  Instant now{};
  ReplyTag last_tag{0};
  std::map<ReplyTag, JoinGroupResponse> joins;
  std::map<ReplyTag, SyncGroupResponse> syncs;
  std::vector<StoreGroup> stores;
  std::vector<std::string> gone;

 private:
  static std::int32_t milliseconds(Duration duration) {
    return static_cast<std::int32_t>(
        std::chrono::duration_cast<std::chrono::milliseconds>(duration).count());
  }
  template <class Response>
  static const Response* find(const std::map<ReplyTag, Response>& replies, ReplyTag tag) {
    const auto found = replies.find(tag);
    return found == replies.end() ? nullptr : &found->second;
  }
  void take(GroupEffects effects) {
    for (auto& reply : effects.joins) {
      EXPECT_TRUE(joins.emplace(reply.tag, std::move(reply.response)).second) << "answered twice";
    }
    for (auto& reply : effects.syncs) {
      EXPECT_TRUE(syncs.emplace(reply.tag, std::move(reply.response)).second) << "answered twice";
    }
    if (effects.store) stores.push_back(std::move(*effects.store));
    for (auto& member : effects.removed) gone.push_back(member.member + " " + member.why);
  }
};

}  // namespace logquake::kafka::testing
