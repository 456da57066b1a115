#include "conformance/kafka/group_steps.h"

#include <algorithm>
#include <utility>

#include "models/protocol/consumer_protocol.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/internal_topics.h"

namespace logquake::kafka::conformance {
namespace {

constexpr std::int32_t no_hurry = 1'800'000;  // ms: no session ends within a run
constexpr std::size_t most_members = 4;

}  // namespace

GroupSteps::Group& GroupSteps::any_group() {
  const auto name = format("g{}", session_.random().between(1, 4));
  return groups_.try_emplace(name, Group{.name = name}).first->second;
}

BrokerId GroupSteps::coordinator_of(const Group& group) {
  return session_.coordinator(offsets_topic, group.name);
}

BrokerId GroupSteps::broker_for(const Group& group) {
  return session_.once_in(25) ? session_.any_live() : coordinator_of(group);
}

std::string GroupSteps::state_of(const Group& group) {
  return session_.look(coordinator_of(group), DescribeGroupsRequest{{group.name}})
      .groups.at(0)
      .group_state;
}

// All prefer the same of what they offer: a tie would be settled by a hash table (K-GRP-3).
std::vector<JoinGroupProtocol> GroupSteps::draw_protocols() {
  const auto metadata = encode(ConsumerSubscription{.topics = {session_.any_partition().topic}});
  std::vector<JoinGroupProtocol> protocols;
  if (!session_.once_in(6)) protocols.push_back({"range", metadata});
  if (!session_.once_in(4)) protocols.push_back({"roundrobin", metadata});
  return protocols;
}

JoinGroupResponse GroupSteps::take_join(const Asked& asked, Member& member) {
  auto response = session_.await<JoinGroupResponse>(asked);
  session_.await_group_writes();
  if (!response.member_id.empty() && response.member_id != member.request.member_id) {
    session_.transcript().call(response.member_id, format("m{}", ++ids_given_));
    member.request.member_id = response.member_id;
  }
  return response;
}

void GroupSteps::change_members() {
  Group& group = any_group();
  if (group.members.empty() || (group.members.size() < most_members && session_.once_in(2)))
    return come(group);
  if (session_.once_in(2)) return go(group);
  join_again(group);
}

void GroupSteps::come(Group& group) {
  Member member{.lane = 1};
  while (std::any_of(group.members.begin(), group.members.end(),
                     [&](const Member& each) { return each.lane == member.lane; }))
    ++member.lane;
  member.request = {.group_id = group.name,
                    .session_timeout_ms = no_hurry,
                    .rebalance_timeout_ms = no_hurry,
                    .protocol_type = consumer_protocol_type,
                    .protocols = draw_protocols()};
  if (session_.once_in(20)) member.request.session_timeout_ms = 100;
  if (session_.once_in(20) && !group.members.empty()) member.request.protocol_type = "connect";
  if (session_.once_in(3)) {
    member.request.group_instance_id = format("i{}", member.lane);
  } else {
    const auto asked = session_.send(coordinator_of(group), member.request);
    const auto response = take_join(asked, member);
    session_.write(asked, response);
    if (response.error_code != ErrorCode::member_id_required) return;
  }
  group.members.push_back(std::move(member));
  join(group, group.members.size() - 1);
}

// Whom a hash table would make the next leader nobody knows: the leader goes when one is left at most.
void GroupSteps::go(Group& group) {
  const auto size = std::ssize(group.members);
  const auto leaving =
      group.members.begin() + session_.random().between(size > 2 ? 1 : 0, size - 1);
  LeavingMember named{leaving->request.member_id, leaving->request.group_instance_id};
  if (named.group_instance_id && session_.once_in(2)) named.member_id.clear();
  session_.call(coordinator_of(group),
                LeaveGroupRequest{.group_id = group.name, .members = {named}});
  group.members.erase(leaving);
  if (!group.members.empty()) return rebalance(group, {});
  session_.until("the group is empty", [&] { return state_of(group) == "Empty"; });
  session_.await_group_writes();
  session_.platform().wait(100ms);  // that is written without anybody waiting for it
}

void GroupSteps::join_again(Group& group) {
  const auto number =
      static_cast<std::size_t>(session_.random().between(0, std::ssize(group.members) - 1));
  auto& request = group.members[number].request;
  if (request.group_instance_id && session_.once_in(2))
    request.member_id.clear();  // it has restarted
  if (session_.once_in(3)) {
    const auto metadata = encode(ConsumerSubscription{.topics = {session_.any_partition().topic}});
    for (auto& protocol : request.protocols) protocol.metadata = metadata;
  }
  join(group, number);
}

void GroupSteps::join(Group& group, std::size_t number) {
  Member& member = group.members[number];
  const auto asked = session_.send(coordinator_of(group), member.request, member.lane);
  bool is_answered = false;
  session_.until("a member is answered or waits", [&] {
    is_answered = asked.link->has_answer();
    return is_answered || (group.members.size() > 1 && state_of(group) == "PreparingRebalance");
  });
  if (!is_answered) return rebalance(group, {{number, asked}});
  const auto response = take_join(asked, member);
  session_.write(asked, response);
  if (response.error_code != ErrorCode::none) {
    group.members.erase(group.members.begin() + static_cast<std::ptrdiff_t>(number));
    return;
  }
  group.generation = response.generation_id;
  group.protocol = response.protocol_name.value_or("");
  share_out(group);
}

void GroupSteps::rebalance(Group& group, std::map<std::size_t, Asked> waiting) {
  // Of a static member that waits nobody knows the id yet.
  const bool are_all_named =
      std::none_of(group.members.begin(), group.members.end(),
                   [](const Member& each) { return each.request.member_id.empty(); });
  while (are_all_named && session_.once_in(2)) ask(group);
  for (std::size_t number = 0; number < group.members.size(); ++number) {
    const Member& member = group.members[number];
    if (!waiting.contains(number))
      waiting[number] = session_.send(coordinator_of(group), member.request, member.lane);
  }
  std::vector<JoinGroupResponse> responses;
  for (const auto& [number, asked] : waiting)
    responses.push_back(take_join(asked, group.members[number]));
  for (const auto& [number, asked] : waiting) session_.write(asked, responses[number]);
  group.generation = responses.front().generation_id;
  group.protocol = responses.front().protocol_name.value_or("");
  share_out(group);
}

void GroupSteps::share_out(Group& group) {
  while (session_.once_in(2)) ask(group);
  std::vector<Asked> waiting;
  for (const Member& member : group.members) {
    SyncGroupRequest request{group.name,
                             group.generation,
                             member.request.member_id,
                             member.request.group_instance_id,
                             consumer_protocol_type,
                             group.protocol};
    for (const Member& each : group.members) {
      if (&member != &group.members.front() || session_.once_in(8)) continue;
      request.assignments.push_back(
          {each.request.member_id, encode(ConsumerAssignment{{session_.any_partition()}})});
    }
    waiting.push_back(session_.send(coordinator_of(group), request, member.lane));
  }
  for (const auto& asked : waiting) session_.write(asked, session_.await<SyncGroupResponse>(asked));
}

void GroupSteps::ask() { ask(any_group()); }

void GroupSteps::ask(Group& group) {
  if (session_.once_in(2)) return ask_as_anybody(group);
  ask_as_member(group);
}

void GroupSteps::ask_as_member(Group& group) {
  auto& random = session_.random();
  HeartbeatRequest who{group.name, no_generation};
  if (!group.members.empty() && !session_.once_in(10)) {
    const auto& member = random.pick(group.members).request;
    who = {group.name, group.generation, member.member_id, member.group_instance_id};
  }
  if (session_.once_in(12)) who.generation_id = group.generation + 1;
  if (session_.once_in(12)) who.member_id = "stranger";
  if (session_.once_in(3)) {
    session_.call(broker_for(group), who);
    return;
  }
  const auto partition = session_.any_partition();
  OffsetCommitPartition commit{partition.partition, Offset(random.between(0, 99))};
  commit.committed_leader_epoch = session_.epoch_for(partition);
  if (session_.once_in(3))
    commit.committed_metadata = std::string(session_.once_in(10) ? 5000 : 3, 'x');
  session_.call(broker_for(group), OffsetCommitRequest{group.name,
                                                       who.generation_id,
                                                       who.member_id,
                                                       who.group_instance_id,
                                                       {{partition.topic, {commit}}}});
}

void GroupSteps::ask_as_anybody(Group& group) {
  switch (session_.random().between(0, 5)) {
    case 0:
      session_.call(session_.any_live(), FindCoordinatorRequest{.key = group.name});
      return;
    case 1:
      session_.call(session_.any_live(), ListGroupsRequest{});
      return;
    case 2:
      session_.call(broker_for(group), DescribeGroupsRequest{{group.name}});
      return;
    default:
      OffsetFetchRequest request{.group_id = group.name};
      const auto partition = session_.any_partition();
      if (!session_.once_in(10)) request.topics = {{partition.topic, {partition.partition}}};
      session_.call(broker_for(group), request);
  }
}

void GroupSteps::remove() {
  Group& group = any_group();
  const auto broker = broker_for(group);
  if (session_.once_in(2)) {
    session_.call(broker, DeleteGroupsRequest{{group.name}});
  } else {
    const auto partition = session_.any_partition();
    session_.call(broker,
                  OffsetDeleteRequest{group.name, {{partition.topic, {{partition.partition}}}}});
  }
}

void GroupSteps::await_forgetting(const std::string& topic) {
  session_.platform().wait(100ms);
  for (const auto& entry : groups_) {
    session_.until("offsets have gone with their topic", [&] {
      const auto left =
          session_.look(coordinator_of(entry.second), OffsetFetchRequest{.group_id = entry.first})
              .topics;
      return std::none_of(left.begin(), left.end(),
                          [&](const auto& each) { return each.name == topic; });
    });
  }
}

}  // namespace logquake::kafka::conformance
