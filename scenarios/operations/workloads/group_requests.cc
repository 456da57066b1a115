// The life of a new group of either protocol, with invalid requests at each stage.
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_offsets.h"
#include "scenarios/operations/workloads/request_script.h"

namespace logquake::scenario::operations {
namespace {

using Join = kafka::JoinGroupRequest;
using Sync = kafka::SyncGroupRequest;
using Commit = kafka::OffsetCommitRequest;
using Beat = kafka::ConsumerGroupHeartbeatRequest;
using Member = kafka::HeartbeatRequest;  // it has just the fields that identify one

Commit commit_of(const RequestScript& script, const Member& member) {
  const kafka::OffsetCommitPartition offset{.committed_metadata = script.caller.fresh_name()};
  return {member.group_id,
          member.generation_id,
          member.member_id,
          member.group_instance_id,
          {{script.caller.plan.topic, {offset}}}};
}

Sync sync_of(const Member& member) {
  return {member.group_id,
          member.generation_id,
          member.member_id,
          member.group_instance_id,
          "script",
          "first",
          {{member.member_id, to_bytes(member.member_id)}}};
}

/// Empty without a committed offset.
std::string committed_metadata(RequestScript& script, const std::string& group) {
  for (const auto& topic : script.step(kafka::OffsetFetchRequest{group}).topics) {
    if (!topic.partitions.empty()) return topic.partitions.front().metadata.value_or("");
  }
  return "";
}

void reject_member(RequestScript& script, std::string_view flaw, const Member& member) {
  script.reject("K-API-14", flaw, sync_of(member));
  script.reject("K-API-8", flaw, commit_of(script, member));
  if (!script.caller.one_in(3)) return;
  script.send(member);
  if (!script.succeeded()) return;
  // A loading coordinator accepts every heartbeat (K-API-GV), but no OffsetFetch.
  committed_metadata(script, member.group_id);
  script.send(member);
  script.expect(!script.succeeded(), "K-API-12", format("Heartbeat {} is rejected", flaw));
}

void commit_and_fetch(RequestScript& script, const Member& member) {
  const auto commit = commit_of(script, member);
  script.step(commit);
  reject_member(script, "of an unknown member", with(member, &Member::member_id, "unknown"));
  reject_member(script, "of a future generation",
                with(member, &Member::generation_id, member.generation_id + 100));
  auto flawed = commit;
  flawed.topics[0].partitions[0].partition_index = 1'000'000;
  script.reject("K-API-8", "for an unknown partition", flawed);
  const auto stored = committed_metadata(script, member.group_id);
  script.expect(stored == commit.topics[0].partitions[0].committed_metadata, "K-API-9",
                "OffsetFetch returns the last accepted commit");
}

kafka::OffsetDeleteRequest offset_deletion(const RequestScript& script, const std::string& group) {
  return {group, {{script.caller.plan.topic, {{0}}}}};
}

/// Checks nothing if the member, which began to join at `began`, may have timed out.
void try_as_outsider(RequestScript& script, const Member& member, Instant began) {
  const auto& group = member.group_id;
  script.step(commit_of(script, member));
  if (script.caller.one_in(3)) {
    script.send(kafka::DeleteGroupsRequest{{group}});
  } else if (script.caller.one_in(2)) {
    script.send(offset_deletion(script, group));
  } else {
    script.send(commit_of(script, {group, kafka::no_generation}));
  }
  if (script.caller.node.now() - began < 1s)
    script.expect(!script.succeeded(), "K-API-47",
                  "only its members change the offsets of a group that is in use");
}

void delete_empty_group(RequestScript& script, const std::string& group) {
  if (script.caller.one_in(2)) {
    script.step(offset_deletion(script, group));
  } else {
    script.step(kafka::DeleteGroupsRequest{{group}});
  }
  const auto stored = committed_metadata(script, group);
  script.expect(stored.empty(), "K-API-47", "OffsetFetch returns no deleted offset");
}

Member join_and_sync(RequestScript& script, const Join& join) {
  const auto joined = script.step(join);
  Member member{join.group_id, joined.generation_id, joined.member_id, join.group_instance_id};
  const auto sync = sync_of(member);
  script.reject("K-API-14", "with another protocol", with(sync, &Sync::protocol_name, "other"));
  script.reject("K-API-14", "without a protocol type", with(sync, &Sync::protocol_type, {}));
  const auto first = script.step(sync);
  const auto second = script.step(with(sync, &Sync::assignments, {}));
  script.expect(!first.assignment.empty() && first.assignment == second.assignment, "K-GRP-10",
                "a repeated SyncGroup returns the same assignment");
  return member;
}

}  // namespace

void classic_group_script(RequestScript& script) {
  auto& caller = script.caller;
  const auto group = caller.fresh_name();
  const auto began = caller.node.now();
  script.to_coordinator(group);
  Join join{group, 6000, 3000, "", {}, "script", {{"first", {}}}};
  reject_member(script, "for an unknown group", {group, kafka::Generation(1), "unknown"});
  if (caller.one_in(2)) {
    join.group_instance_id = "instance";
  } else {
    join.member_id = script.send(join).member_id;
  }
  script.reject("K-API-11", "without a session timeout", with(join, &Join::session_timeout_ms, -1));
  script.reject("K-API-11", "without a protocol", with(join, &Join::protocols, {}));
  script.reject("K-API-11", "of an unknown member", with(join, &Join::member_id, "unknown"));
  if (!join.group_instance_id && caller.one_in(6)) {
    script.step(kafka::LeaveGroupRequest{group, {{join.member_id}}});
    return script.reject("K-GRP-4", "of a pending member that has left", join);
  }
  auto member = join_and_sync(script, join);
  script.step(member);
  try_as_outsider(script, member, began);
  commit_and_fetch(script, member);
  script.reject(
      "K-API-11", "with another protocol type",
      with(with(join, &Join::member_id, member.member_id), &Join::protocol_type, "other"));
  script.reject("K-API-13", "of an unknown member", kafka::LeaveGroupRequest{group, {{"unknown"}}});

  // A static member is replaced, and a dynamic one gets a new generation.
  const auto old = std::exchange(member, join_and_sync(script, join));
  reject_member(script, "from before a rejoin", old);
  script.send(kafka::DescribeGroupsRequest{{group}});
  if (caller.one_in(4)) return;  // its session expires
  const auto leaving = join.group_instance_id && caller.one_in(2) ? "" : member.member_id;
  script.step(kafka::LeaveGroupRequest{group, {{leaving, join.group_instance_id}}});
  reject_member(script, "of a member that has left", member);
  delete_empty_group(script, group);
}

void consumer_group_script(RequestScript& script) {
  auto& caller = script.caller;
  const auto group = caller.fresh_name();
  const auto began = caller.node.now();
  script.to_coordinator(group);
  Beat join{.group_id = group,
            .member_id = "first",
            .rebalance_timeout_ms = 3000,
            .subscribed_topic_names = std::vector{caller.plan.topic},
            .topic_partitions = std::vector<kafka::HeartbeatTopic>()};
  if (caller.one_in(2)) join.instance_id = "instance";
  const auto reject = [&script](std::string_view flaw, const Beat& request) {
    script.reject("K-GRP-46", flaw, request);
  };
  reject("for an unknown group", with(join, &Beat::member_epoch, 1));
  reject("without a rebalance timeout", with(join, &Beat::rebalance_timeout_ms, -1));
  reject("with an unknown assignor", with(join, &Beat::server_assignor, "unknown"));
  reject("with an invalid expression", with(join, &Beat::subscribed_topic_regex, "("));
  if (caller.one_in(3)) script.step(join);  // as if the response were lost
  const Beat beat{group, join.member_id, script.step(join).member_epoch, join.instance_id};
  const Member member{group, kafka::Generation(beat.member_epoch), beat.member_id,
                      beat.instance_id};
  try_as_outsider(script, member, began);
  reject("of an unknown member", with(beat, &Beat::member_id, "unknown"));
  reject("of a future epoch", with(beat, &Beat::member_epoch, beat.member_epoch + 100));
  commit_and_fetch(script, member);
  script.reject("K-GRP-55", "of a member of the new protocol", sync_of(member));
  script.reject(
      "K-GRP-52", "of a future epoch",
      kafka::OffsetFetchRequest{.group_id = group,
                                .groups = {{group, beat.member_id, beat.member_epoch + 100}}});
  script.send(kafka::ConsumerGroupDescribeRequest{{group}});
  if (join.instance_id) {
    join.member_id = "second";
    script.send(join);  // the instance id is not released yet
    script.step(with(beat, &Beat::member_epoch, -2));
    script.step(join);
    reject("of a replaced static member", beat);
  }
  script.step(Beat{group, join.member_id, -1, join.instance_id});
  reject("of a member that has left", beat);
  delete_empty_group(script, group);
}

}  // namespace logquake::scenario::operations
