#include "models/groups/consumer_group.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/consumer_protocol.h"
#include "sim/base/format.h"

namespace logquake::kafka::consumer_group_test {

constexpr Uuid foo{0, 1};
constexpr Uuid bar{0, 2};

/// Digits are partitions of foo, letters of bar.
std::string text(const TopicIdPartitions& partitions) {
  std::string all;
  for (const auto& each : partitions)
    all += static_cast<char>((each.topic == foo ? '0' : 'a') + each.partition);
  return all;
}

TopicIdPartitions of_foo(std::string_view digits) {
  TopicIdPartitions partitions;
  for (const char digit : digits) partitions.insert({foo, digit - '0'});
  return partitions;
}

struct Targets {
  /// Each letter joins, or leaves if it is a member.
  std::string after(std::string_view letters) {
    for (const char letter : letters) {
      const std::string id(1, letter);
      if (members.erase(id) == 0) members[id].topics = topics;
      is_range ? assign_range_targets(members) : assign_uniform_targets(members);
    }
    std::string all;
    for (const auto& [id, member] : members) all += id + text(member.target);
    return all;
  }
  std::map<Uuid, std::int32_t> topics;
  bool is_range = false;
  AssignorMembers members{};
};

TEST(ServerAssignors, UniformWithEqualSubscriptions) {  // K-ASG-9
  Targets six{{{foo, 6}}};
  EXPECT_EQ(six.after("AB"), "A012B345");
  EXPECT_EQ(six.after("C"), "A01B34C25");
  EXPECT_EQ(six.after("D"), "A01B34C2D5");
  EXPECT_EQ(six.after("A"), "B34C02D15");
  Targets seven{{{foo, 7}}};
  EXPECT_EQ(seven.after("AB"), "A0123B456");
  EXPECT_EQ(seven.after("C"), "A012B45C36");
  EXPECT_EQ(seven.after("B"), "A012C3456");
  EXPECT_EQ((Targets{{{foo, 3}, {bar, 3}}}.after("AB")), "A012Babc");
}

TEST(ServerAssignors, UniformWithUnequalSubscriptions) {  // K-ASG-10
  Targets targets{{{foo, 3}}};
  targets.after("A");
  targets.topics[bar] = 3;
  EXPECT_EQ(targets.after("B"), "A012Babc");
  targets.topics.erase(foo);
  EXPECT_EQ(targets.after("C"), "A012BabCc");
}

TEST(ServerAssignors, Range) {  // K-ASG-11
  EXPECT_EQ((Targets{{{foo, 7}}, true}.after("ABC")), "A012B34C56");
  Targets two{{{foo, 3}, {bar, 3}}, true};
  EXPECT_EQ(two.after("ABCD"), "A0aB1bC2cD");
  EXPECT_EQ(two.after("A"), "B0aC1bD2c");
  two.members["D"].instance_id = "static";
  EXPECT_EQ(two.after("A"), "A1bB2cCD0a");
}

struct ConsumerGroups : ::testing::Test {
  /// "epoch:assignment", the epoch alone, or the error.
  std::string beat(const char* id, int epoch, const char* owned = nullptr,
                   InstanceId instance = {}) {
    auto request = epoch == 0 ? joining : ConsumerGroupHeartbeatRequest{"g"};
    request.member_id = id;
    request.member_epoch = epoch;
    request.instance_id = std::move(instance);
    if (owned != nullptr) request.topic_partitions = to_heartbeat_topics(of_foo(owned));
    if (const auto valid = ConsumerGroup::validate(request); !valid)
      return std::string(name_of(valid.error().code));
    wait(pace);
    const auto response = group.heartbeat(request, at);
    if (response.error_code != ErrorCode::none) return std::string(name_of(response.error_code));
    if (!response.assignment) return format("{}", response.member_epoch);
    return format("{}:{}", response.member_epoch,
                  text(from_heartbeat_topics(response.assignment->topic_partitions)));
  }
  void wait(Duration time) {
    at.now += time;
    if (group.next_deadline() <= at.now) group.on_time(at);
  }
  ConsumerGroupHeartbeatRequest joining{.group_id = "g",
                                        .rebalance_timeout_ms = 20'000,
                                        .subscribed_topic_names = std::vector<std::string>{"foo"}};
  Duration pace = 1s;
  ConsumerGroup::Context at{.topics = {{"foo", {foo, 6}}}};
  ConsumerGroup group{{}, {}, {}};
};

TEST_F(ConsumerGroups,
       ReconcileAndAcceptCommitsAsKafkaDoes) {  // K-GRP-43, K-GRP-47, K-GRP-48, K-GRP-49, K-GRP-52
  EXPECT_EQ(beat("A", 0, ""), "2:012345");
  EXPECT_EQ(beat("B", 0, ""), "3:");
  EXPECT_EQ(beat("A", 2), "2:012");
  EXPECT_EQ(beat("B", 3), "3");
  EXPECT_EQ(beat("A", 2, "012"), "3");
  EXPECT_EQ(beat("A", 2, "012"), "3");
  EXPECT_EQ(beat("A", 2), "FENCED_MEMBER_EPOCH");
  EXPECT_EQ(beat("B", 3), "3:345");
  EXPECT_EQ(group.state(), "Stable");

  EXPECT_EQ(group.check_commit("A", 3, of_foo("5")), ErrorCode::none);
  EXPECT_EQ(group.check_commit("A", 2, of_foo("0")), ErrorCode::none);
  EXPECT_EQ(group.check_commit("A", 2, of_foo("05")), ErrorCode::stale_member_epoch);
  EXPECT_EQ(group.check_commit("B", 2, of_foo("5")), ErrorCode::stale_member_epoch);
  EXPECT_EQ(group.check_commit("A", 4, of_foo("0")), ErrorCode::stale_member_epoch);
  EXPECT_EQ(group.check_commit("", -1, of_foo("0")), ErrorCode::unknown_member_id);
}

TEST_F(ConsumerGroups, CheckJoinsAndAssignOncePerInterval) {  // K-GRP-45, K-GRP-46
  pace = 1ms;
  EXPECT_EQ(beat("A", 0), "INVALID_REQUEST");
  beat("A", 0, "");
  EXPECT_EQ(beat("A", 0, ""), "2:012345");
  EXPECT_EQ(beat("B", 0, ""), "2:");
  EXPECT_EQ(group.state(), "Assigning");
  joining.subscribed_topic_regex = "(";
  EXPECT_EQ(beat("C", 0, ""), "INVALID_REGULAR_EXPRESSION");
  joining.server_assignor = "sticky";
  EXPECT_EQ(beat("C", 0, ""), "UNSUPPORTED_ASSIGNOR");
}

TEST_F(ConsumerGroups, RestartBothTimersWhenLoaded) {  // K-GRP-50
  beat("A", 0, "");
  beat("B", 0, "");
  beat("A", 2);
  wait(15s);
  group = ConsumerGroup({}, group.data(), at.now);
  wait(18s);
  EXPECT_EQ(beat("A", 2), "2");
  EXPECT_EQ(beat("B", 3), "4:012345");
  wait(45s);
  EXPECT_EQ(group.state(), "Empty");
}

TEST_F(ConsumerGroups, ReplaceAStaticMemberOnlyAfterItLeft) {  // K-GRP-51
  beat("A", 0, "", "one");
  EXPECT_EQ(beat("B", 0, "", "one"), "UNRELEASED_INSTANCE_ID");
  EXPECT_EQ(beat("A", -2, nullptr, "one"), "-2");
  EXPECT_EQ(beat("B", 0, "", "one"), "2:012345");
  EXPECT_EQ(beat("A", 2, nullptr, "one"), "FENCED_INSTANCE_ID");
}

TEST_F(ConsumerGroups, FollowTheTopicsOfARegularExpression) {  // K-GRP-44, K-GRP-53
  joining.subscribed_topic_names.reset();
  joining.subscribed_topic_regex = "...";
  EXPECT_EQ(beat("A", 0, ""), "1:");
  EXPECT_EQ(beat("A", 1), "2:012345");
  at.topics = {{"foo", {foo, 7}}, {"bar", {bar, 1}}, {"longer", {{0, 3}, 1}}};
  wait(10s);
  EXPECT_EQ(beat("A", 2), "3:0123456");
  EXPECT_EQ(beat("A", 3), "4:0123456a");
}

TEST_F(ConsumerGroups, ConvertFromClassicAndBack) {  // K-GRP-54, K-GRP-55, K-GRP-56
  const JoinGroupRequest join{
      "g", 30'000, 30'000, "A", {}, "consumer", {{"range", encode(ConsumerSubscription{{"foo"}})}}};
  at.topics["foo"].partitions = 2;
  GroupSnapshot classic{"connect",
                        Generation{7},
                        "range",
                        "A",
                        {{"A", "", "", 30s, 30s, join.protocols,
                          encode(ConsumerAssignment{{{"foo", 0}, {"foo", 1}}})}}};
  const auto convert = [&] {
    return ConsumerGroup::from_classic(Group::load("g", {}, classic, at.now), at.topics);
  };
  EXPECT_TRUE(convert().is(ErrorCode::group_id_not_found));
  classic.protocol_type = "consumer";
  group = ConsumerGroup({}, *convert(), at.now);

  EXPECT_EQ(beat("B", 0, ""), "8:");
  EXPECT_EQ(group.heartbeat(HeartbeatRequest{"g", Generation{7}, "A"}, at).error_code,
            ErrorCode::rebalance_in_progress);
  EXPECT_EQ(group.join(join, {}, at).generation_id, Generation{8});
  EXPECT_EQ(group.sync({"g", Generation{8}, "A"}, at).assignment,
            encode(ConsumerAssignment{{{"foo", 0}}}));
  EXPECT_EQ(group.check_commit("A", 7, of_foo("1")), ErrorCode::illegal_generation);
  EXPECT_EQ(beat("B", 8), "8:1");
  EXPECT_FALSE(group.to_classic(at.topics));
  beat("B", -1);
  EXPECT_EQ(group.to_classic(at.topics).value().generation, Generation{9});
}

}  // namespace logquake::kafka::consumer_group_test
