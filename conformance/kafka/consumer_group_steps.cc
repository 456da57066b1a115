#include "conformance/kafka/consumer_group_steps.h"

#include <algorithm>
#include <set>

#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/internal_topics.h"

namespace logquake::kafka::conformance {

// The groups have one, three and five members. D and E compete for one instance id.
ConsumerGroupSteps::Member& ConsumerGroupSteps::any_member() {
  const auto group = session_.random().between(0, 2);
  Member member{format("c{}", group),
                std::string(1, static_cast<char>('A' + session_.random().between(0, 2 * group)))};
  if (member.id >= "D") member.instance = "i1";
  return members_.try_emplace(member.group + member.id, member).first->second;
}

BrokerId ConsumerGroupSteps::broker_for(const Member& member) {
  return session_.once_in(25) ? session_.any_live()
                              : session_.coordinator(offsets_topic, member.group);
}

std::int32_t ConsumerGroupSteps::epoch_claimed_by(const Member& member) {
  if (!session_.once_in(8)) return member.epoch;
  return std::max(1, member.epoch + static_cast<std::int32_t>(session_.random().between(-2, 1)));
}

std::vector<std::string> ConsumerGroupSteps::draw_topics() {
  const std::set<std::string> topics{session_.any_partition().topic,
                                     session_.any_partition().topic};
  return {topics.begin(), topics.end()};
}

void ConsumerGroupSteps::heartbeat() {
  Member& member = any_member();
  ConsumerGroupHeartbeatRequest request{member.group, member.id, epoch_claimed_by(member),
                                        member.instance};
  if (session_.once_in(14)) {
    request.member_epoch = member.instance && !session_.once_in(3) ? -2 : -1;
  } else if (member.epoch == 0 || session_.once_in(12)) {
    if (!session_.once_in(20)) request.rebalance_timeout_ms = 1'800'000;
    request.subscribed_topic_names = draw_topics();
    // The result of the uniform assignor depends on the hashes of random topic ids.
    request.server_assignor = session_.once_in(30) ? "nonsense" : "range";
    request.topic_partitions = member.owned;
  } else if (!session_.once_in(3)) {
    request.topic_partitions = member.owned;
  }
  const auto response = session_.call(broker_for(member), request);
  if (session_.once_in(15) && request.member_epoch >= 0) return;
  if (response.error_code == ErrorCode::none && response.member_epoch > 0) {
    member.epoch = response.member_epoch;
    if (response.assignment) member.owned = response.assignment->topic_partitions;
  } else if (request.member_epoch < 0 || request.member_epoch == member.epoch) {
    member = {member.group, member.id, member.instance};
  }
}

void ConsumerGroupSteps::commit() {
  const Member& member = any_member();
  OffsetCommitRequest request{member.group, Generation(epoch_claimed_by(member)), member.id};
  if (session_.once_in(10)) request = {member.group};
  const auto partition = session_.any_partition();
  request.topics = {
      {partition.topic, {{partition.partition, Offset(session_.random().between(1, 99))}}}};
  const std::int16_t version = session_.once_in(20) ? 8 : 9;
  session_.call(broker_for(member), request, version);
}

void ConsumerGroupSteps::describe() {
  const Member& member = any_member();
  const auto broker = broker_for(member);
  const auto partition = session_.any_partition();
  switch (session_.random().between(0, 9)) {
    case 0:
      session_.call(broker, ListGroupsRequest{});
      return;
    case 1:
      session_.call(broker, DescribeGroupsRequest{{member.group}});
      return;
    case 2:
      session_.call(broker, DeleteGroupsRequest{{member.group}});
      return;
    case 3:
      session_.call(
          broker, OffsetDeleteRequest{member.group, {{partition.topic, {{partition.partition}}}}});
      return;
    case 4:
      session_.call(broker, OffsetFetchRequest{member.group});
      return;
    default:
      session_.call(broker, ConsumerGroupDescribeRequest{{member.group}});
  }
}

}  // namespace logquake::kafka::conformance
