#include "models/groups/group.h"

#include <gtest/gtest.h>

#include "models/groups/group_testing.h"

namespace logquake::kafka {
namespace {

using Story = testing::GroupStory;

constexpr ErrorCode none = ErrorCode::none;

// K-GRP-10.
TEST(Group, TheAssignmentIsStoredBeforeAnybodySeesIt) {
  Story story;
  story.join({.id = "a"});
  story.join({.id = "b"});
  story.wait(6s);

  const auto follower = story.sync("b");
  const auto leader = story.sync("a", {{"a", to_bytes("p0")}, {"stranger", to_bytes("p1")}});

  EXPECT_EQ(story.synced(leader), nullptr);
  ASSERT_EQ(story.stores.size(), 1U);
  EXPECT_TRUE(story.stores[0].awaits_answer);
  EXPECT_EQ(story.stores[0].snapshot.members[0].assignment, to_bytes("p0"));
  story.stored();
  EXPECT_EQ(story.group.state(), GroupState::stable);
  EXPECT_EQ(story.synced(leader)->assignment, to_bytes("p0"));
  EXPECT_TRUE(story.synced(follower)->assignment.empty());
}

TEST(Group, AnAssignmentThatCannotBeStoredBeginsARebalance) {
  Story story;
  story.join({.id = "a"});
  story.wait(3s);
  const auto sync = story.sync("a");

  story.stored(ErrorCode::not_coordinator);

  EXPECT_EQ(story.sync_error(sync), ErrorCode::not_coordinator);
  EXPECT_EQ(story.group.state(), GroupState::preparing_rebalance);
}

TEST(Group, ALateStoreOfAnOlderGenerationChangesNothing) {
  Story story;
  story.join({.id = "a"});
  story.wait(3s);
  story.sync("a");
  story.join({.id = "b"});  // a rebalance overtakes the store
  story.stored();

  EXPECT_EQ(story.group.state(), GroupState::preparing_rebalance);
}

TEST(Group, AStableGroupAnswersSyncFromMemory) {
  Story story;
  story.settle({"a"});

  EXPECT_EQ(story.synced(story.sync("a"))->assignment, to_bytes("all"));
}

// K-API-14.
TEST(Group, SyncsAreCheckedInOrder) {
  Story story;
  story.settle({"a"});
  const auto error = [&](const SyncGroupRequest& request) {
    const auto effects = story.group.sync(request, ReplyTag{1000}, story.now);
    return effects.syncs.at(0).response.error_code;
  };

  EXPECT_EQ(error({.generation_id = Generation{9}, .member_id = "x"}),
            ErrorCode::unknown_member_id);
  EXPECT_EQ(error({.generation_id = Generation{9}, .member_id = "a"}),
            ErrorCode::illegal_generation);
  EXPECT_EQ(error({.generation_id = Generation{1}, .member_id = "a", .protocol_type = "connect"}),
            ErrorCode::inconsistent_group_protocol);
  EXPECT_EQ(error({.generation_id = Generation{1}, .member_id = "a", .protocol_name = "other"}),
            ErrorCode::inconsistent_group_protocol);
}

// K-GRP-12.
TEST(Group, ASilentMemberLosesItsSession) {
  Story story;
  story.settle({"a", "b"});
  for (int i = 0; i < 3; ++i) {
    story.wait(4s);
    static_cast<void>(story.heartbeat("a"));
  }

  EXPECT_FALSE(story.group.has("b"));
  EXPECT_EQ(story.gone, std::vector<std::string>{"b let its session expire"});
  EXPECT_EQ(story.group.state(), GroupState::preparing_rebalance);
}

TEST(Group, ACommitKeepsTheSessionAsAHeartbeatDoes) {  // K-GRP-13
  Story story;
  story.settle({"a"});
  for (int i = 0; i < 5; ++i) {
    story.wait(8s);
    EXPECT_EQ(story.group.check_commit("a", story.group.generation(), story.now), ErrorCode::none);
  }

  story.wait(8s);
  EXPECT_EQ(story.group.check_commit("a", Generation{9}, story.now), ErrorCode::illegal_generation);
  story.wait(8s);

  EXPECT_FALSE(story.group.has("a")) << "one that is refused does not";
}

// K-GRP-11.
TEST(Group, MembersThatDoNotSyncAreRemoved) {
  Story story;
  story.join({.id = "a"});
  story.join({.id = "b"});
  story.wait(6s);
  story.sync("a");
  story.stored();
  for (int i = 0; i < 7; ++i) {
    story.wait(9s);
    static_cast<void>(story.heartbeat("a"));
    static_cast<void>(story.heartbeat("b"));
  }

  EXPECT_EQ(story.gone, std::vector<std::string>{"b did not sync"});
  EXPECT_EQ(story.group.state(), GroupState::preparing_rebalance);
}

// K-GRP-14.
TEST(Group, TheLastMemberLeavesAnEmptyGroupBehind) {
  Story story;
  story.settle({"a"});

  EXPECT_EQ(story.leave("a"), none);

  EXPECT_EQ(story.group.state(), GroupState::empty);
  EXPECT_EQ(story.group.generation(), Generation{2});
  ASSERT_EQ(story.stores.size(), 2U);
  EXPECT_FALSE(story.stores[1].awaits_answer);
  EXPECT_TRUE(story.stores[1].snapshot.members.empty());
  EXPECT_EQ(story.leave("a"), ErrorCode::unknown_member_id);
}

TEST(Group, ARebalanceFailsTheSyncsThatWait) {
  Story story;
  story.join({.id = "a"});
  story.join({.id = "b"});
  story.wait(6s);
  const auto sync = story.sync("b");

  story.join({.id = "a", .metadata = "changed"});

  EXPECT_EQ(story.sync_error(sync), ErrorCode::rebalance_in_progress);
}

TEST(Group, CommitsAreCheckedAgainstMembershipAndGeneration) {
  Story story;
  const auto check = [&](const std::string& member, std::int32_t generation) {
    return story.group.check_commit(member, Generation{generation}, story.now);
  };
  EXPECT_EQ(check("", -1), none);
  EXPECT_EQ(check("anybody", -1), none);
  EXPECT_EQ(check("a", 0), ErrorCode::unknown_member_id);
  story.join({.id = "a"});
  story.wait(3s);
  EXPECT_EQ(check("a", 1), ErrorCode::rebalance_in_progress);
  story.sync("a");
  story.stored();

  EXPECT_EQ(check("a", 1), none);
  EXPECT_EQ(check("a", 0), ErrorCode::illegal_generation);
  EXPECT_EQ(check("b", 1), ErrorCode::unknown_member_id);
  EXPECT_EQ(check("", -1), ErrorCode::unknown_member_id);
  story.join({.id = "b"});
  EXPECT_EQ(check("a", 1), none);  // in PreparingRebalance, too
}

// K-GRP-17.
TEST(Group, WhoWaitsHearsThatTheCoordinatorMoved) {
  Story story;
  story.join({.id = "a"});
  const auto effects = story.group.unload();

  ASSERT_EQ(effects.joins.size(), 1U);
  EXPECT_EQ(effects.joins[0].response.error_code, ErrorCode::not_coordinator);
  EXPECT_EQ(story.heartbeat("a"), ErrorCode::coordinator_not_available);
}

TEST(Group, ComesBackStableFromItsRecord) {
  Story story;
  story.settle({"a", "b"});
  const auto loaded = Group::load("g", {}, story.stores.at(0).snapshot, Instant(100s));

  EXPECT_EQ(loaded.state(), GroupState::stable);
  EXPECT_EQ(loaded.generation(), Generation{1});
  EXPECT_EQ(loaded.leader(), "a");
  EXPECT_EQ(loaded.members()[0].assignment, to_bytes("all"));
  EXPECT_EQ(loaded.next_deadline(), Instant(110s));
}

}  // namespace
}  // namespace logquake::kafka
