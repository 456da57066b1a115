// Who joins, when all must join again, and what they then agree on. Source: K-GRP-1 to 9.
#include <gtest/gtest.h>

#include "models/groups/group_testing.h"

namespace logquake::kafka {
namespace {

using Story = testing::GroupStory;

TEST(JoinPhase, TheFirstJoinWaitsForTheInitialDelay) {
  Story story;
  const auto join = story.join({.id = "a"});

  story.wait(2999ms);
  EXPECT_EQ(story.joined(join), nullptr);
  story.wait(1ms);

  ASSERT_NE(story.joined(join), nullptr);
  EXPECT_EQ(story.joined(join)->generation_id, Generation{1});
  EXPECT_EQ(story.joined(join)->leader, "a");
  EXPECT_EQ(story.joined(join)->protocol_name, "range");
  EXPECT_EQ(story.joined(join)->members.size(), 1U);
  EXPECT_EQ(story.group.state(), GroupState::completing_rebalance);
}

TEST(JoinPhase, NewMembersExtendTheInitialDelayUpToTheRebalanceTimeout) {
  Story story;
  const auto first = story.join({.id = "a", .rebalance = 7s});
  story.wait(1s);
  story.join({.id = "b"});
  story.wait(2s);
  EXPECT_EQ(story.joined(first), nullptr);  // at 3 s, extended to 6 s
  story.join({.id = "c"});
  story.wait(3s);
  EXPECT_EQ(story.joined(first), nullptr);  // extended by what is left: one second
  story.join({.id = "d"});
  story.wait(1s);

  ASSERT_NE(story.joined(first), nullptr);
  EXPECT_EQ(story.joined(first)->members.size(), 4U);
}

TEST(JoinPhase, OnlyTheLeaderGetsTheMembers) {
  Story story;
  const auto leader = story.join({.id = "a", .metadata = "ma"});
  const auto follower = story.join({.id = "b", .metadata = "mb"});
  story.wait(6s);

  ASSERT_EQ(story.joined(leader)->members.size(), 2U);
  EXPECT_EQ(story.joined(leader)->members[1].member_id, "b");
  EXPECT_EQ(story.joined(leader)->members[1].metadata, to_bytes("mb"));
  EXPECT_TRUE(story.joined(follower)->members.empty());
  EXPECT_EQ(story.joined(follower)->leader, "a");
}

TEST(JoinPhase, AMemberIdIsHandedOutBeforeJoining) {
  Story story;
  JoinGroupRequest request{.session_timeout_ms = 10000,
                           .rebalance_timeout_ms = 60000,
                           .protocol_type = "consumer",
                           .protocols = {{"range", {}}}};

  const auto first = story.join(request, "c-1", true);
  EXPECT_EQ(story.join_error(first), ErrorCode::member_id_required);
  EXPECT_EQ(story.joined(first)->member_id, "c-1");
  EXPECT_EQ(story.group.state(), GroupState::empty);

  request.member_id = "c-1";
  story.join(request, "unused", true);
  EXPECT_EQ(story.group.state(), GroupState::preparing_rebalance);
  EXPECT_TRUE(story.group.has("c-1"));
}

TEST(JoinPhase, AHandedOutIdExpires) {
  Story story;
  JoinGroupRequest request{.session_timeout_ms = 10000,
                           .rebalance_timeout_ms = 60000,
                           .protocol_type = "consumer",
                           .protocols = {{"range", {}}}};
  story.join(request, "c-1", true);
  story.wait(10s);

  request.member_id = "c-1";
  EXPECT_EQ(story.join_error(story.join(request, "unused", true)), ErrorCode::unknown_member_id);
}

TEST(JoinPhase, ThePendingIdKeepsARebalanceOpen) {
  Story story;
  story.settle({"a"});
  JoinGroupRequest request{.session_timeout_ms = 10000,
                           .rebalance_timeout_ms = 60000,
                           .protocol_type = "consumer",
                           .protocols = {{"range", {}}}};
  story.join(request, "b", true);

  const auto rejoin = story.join({.id = "a"});
  EXPECT_EQ(story.joined(rejoin), nullptr);
  story.wait(10s);

  EXPECT_NE(story.joined(rejoin), nullptr);
}

// K-API-12.
TEST(JoinPhase, ANewMemberBeginsARebalanceAndTheOthersHearOfIt) {
  Story story;
  story.settle({"a"});

  const auto newcomer = story.join({.id = "b"});

  EXPECT_EQ(story.heartbeat("a"), ErrorCode::rebalance_in_progress);
  EXPECT_EQ(story.joined(newcomer), nullptr);
  const auto rejoin = story.join({.id = "a"});
  ASSERT_NE(story.joined(rejoin), nullptr);  // all are there: no need to wait
  EXPECT_EQ(story.joined(newcomer)->generation_id, Generation{2});
}

TEST(JoinPhase, WhoDoesNotRejoinInTimeIsRemoved) {
  Story story;
  story.settle({"a", "b"});
  story.join({.id = "a"});  // the leader's rejoin
  const Generation before = story.group.generation();
  while (story.heartbeat("b") == ErrorCode::rebalance_in_progress && story.now < Instant(200s))
    story.wait(5s);

  EXPECT_EQ(story.group.generation(), before + 1);
  EXPECT_FALSE(story.group.has("b"));
  EXPECT_EQ(story.gone, std::vector<std::string>{"b did not rejoin"});
}

TEST(JoinPhase, ALeaderThatDoesNotRejoinIsReplaced) {
  Story story;
  story.settle({"a", "b"});
  const auto join = story.join({.id = "b", .metadata = "changed"});
  story.wait(60s);

  ASSERT_NE(story.joined(join), nullptr);
  EXPECT_EQ(story.joined(join)->leader, "b");
}

TEST(JoinPhase, AParkedJoinKeepsAMemberAlive) {
  Story story;
  story.settle({"a", "b"});
  story.join({.id = "a"});
  for (int i = 0; i < 10; ++i) {  // five sessions, within the rebalance timeout
    story.wait(5s);
    EXPECT_EQ(story.heartbeat("b"), ErrorCode::rebalance_in_progress);
  }

  EXPECT_TRUE(story.group.has("a"));
  EXPECT_TRUE(story.gone.empty());
}

TEST(JoinPhase, AGroupThatWasEmptyWaitsOneDelayOnly) {
  Story story;
  story.settle({"a"});
  static_cast<void>(story.leave("a"));
  const auto join = story.join({.id = "b"});
  story.wait(1s);
  story.join({.id = "c"});
  story.wait(2s);

  EXPECT_NE(story.joined(join), nullptr);
}

TEST(JoinPhase, AnUnchangedFollowerThatRejoinsGetsTheCurrentGeneration) {
  Story story;
  story.settle({"a", "b"});

  const auto join = story.join({.id = "b"});

  ASSERT_NE(story.joined(join), nullptr);
  EXPECT_EQ(story.joined(join)->generation_id, Generation{1});
  EXPECT_EQ(story.group.state(), GroupState::stable);
}

TEST(JoinPhase, AChangedSubscriptionBeginsARebalance) {
  Story story;
  story.settle({"a", "b"});

  story.join({.id = "b", .metadata = "other"});

  EXPECT_EQ(story.group.state(), GroupState::preparing_rebalance);
}

TEST(JoinPhase, AJoinWhileCompletingIsAnsweredAgain) {
  Story story;
  story.join({.id = "a"});
  story.wait(3s);

  const auto again = story.join({.id = "a"});

  EXPECT_EQ(story.joined(again)->generation_id, Generation{1});
  EXPECT_EQ(story.joined(again)->members.size(), 1U);
}

TEST(JoinPhase, TheMostWantedCommonProtocolIsChosen) {
  Story story;
  story.join({.id = "a", .protocol = "range", .more_protocols = {"roundrobin"}});
  story.join({.id = "b", .protocol = "roundrobin", .more_protocols = {"sticky", "range"}});
  const auto third = story.join({.id = "c", .protocol = "roundrobin", .more_protocols = {"range"}});
  story.wait(6s);

  EXPECT_EQ(story.joined(third)->protocol_name, "roundrobin");
}

TEST(JoinPhase, ATieGoesToTheSmallestName) {
  Story story;
  story.join({.id = "a", .protocol = "roundrobin", .more_protocols = {"range"}});
  const auto second =
      story.join({.id = "b", .protocol = "range", .more_protocols = {"roundrobin"}});
  story.wait(6s);

  EXPECT_EQ(story.joined(second)->protocol_name, "range");
}

// K-API-11.
TEST(JoinPhase, MembersWithoutACommonProtocolAreRefused) {
  Story story;
  story.join({.id = "a", .protocol = "range"});

  const auto stranger = story.join({.id = "b", .protocol = "sticky"});

  EXPECT_EQ(story.join_error(stranger), ErrorCode::inconsistent_group_protocol);
  EXPECT_EQ(story.joined(stranger)->generation_id, no_generation);
}

// K-GRP-16.
TEST(JoinPhase, AFullGroupRefusesMore) {
  Story story({.max_size = 1});
  story.settle({"a"});

  EXPECT_EQ(story.join_error(story.join({.id = "b"})), ErrorCode::group_max_size_reached);
}

}  // namespace
}  // namespace logquake::kafka
