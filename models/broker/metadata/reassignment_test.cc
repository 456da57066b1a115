#include "models/broker/metadata/reassignment.h"

#include <gtest/gtest.h>

#include <initializer_list>

namespace logquake::kafka::reassignment_test {
namespace {

Replicas on(std::initializer_list<int> ids) {
  Replicas replicas;
  for (const int id : ids) replicas.emplace_back(id);
  return replicas;
}

LeaderAndIsr led_by(int leader, std::initializer_list<int> isr) {
  return {.leader = BrokerId(leader), .leader_epoch = LeaderEpoch(4), .isr = on(isr)};
}

TEST(Reassignment, PutsTheTargetFirstAndWhoLosesItBehind) {  // K-REP-43
  const ReplicaAssignment before{.replicas = on({1, 2, 3}), .adding = {}, .removing = {}};

  const auto moving = before.moved_to(on({3, 4, 2}));

  EXPECT_EQ(moving.replicas, on({3, 4, 2, 1}));
  EXPECT_EQ(moving.adding, on({4}));
  EXPECT_EQ(moving.removing, on({1}));
  EXPECT_EQ(moving.target(), on({3, 4, 2}));
}

TEST(Reassignment, GoesBackToWhereItCameFrom) {
  const ReplicaAssignment before{.replicas = on({1, 2}), .adding = {}, .removing = {}};
  const auto moving = before.moved_to(on({3}));

  const auto back = moving.moved_to(moving.origin());

  EXPECT_EQ(back, before);
  EXPECT_FALSE(back.is_moving());
}

TEST(Reassignment, HasArrivedWhenAllOfTheTargetAreInSync) {
  const ReplicaAssignment before{.replicas = on({1}), .adding = {}, .removing = {}};
  const auto moving = before.moved_to(on({2, 3}));

  EXPECT_FALSE(has_arrived(moving, led_by(1, {1, 2})));
  EXPECT_TRUE(has_arrived(moving, led_by(1, {1, 2, 3})));
}

TEST(Reassignment, IsLedByTheFirstOfTheTargetThatIsAliveAndInSync) {
  const auto live = on({1, 3, 4});

  const auto next = state_after_arrival(led_by(1, {1, 3, 4}), on({2, 4, 3}), live);
  ASSERT_TRUE(next);
  EXPECT_EQ(next->leader, BrokerId(4));
  EXPECT_EQ(next->leader_epoch, LeaderEpoch(5));
  EXPECT_EQ(state_after_arrival(led_by(3, {1, 3, 4}), on({4, 3}), live)->leader, BrokerId(3))
      << "it stays";
  EXPECT_FALSE(state_after_arrival(led_by(1, {1, 2}), on({2}), live))
      << "nobody of the target is alive";
}

TEST(Reassignment, LeavesSomebodyInSync) {
  EXPECT_EQ(state_without(led_by(3, {1, 3}), on({1}))->isr, on({3}));
  EXPECT_FALSE(state_without(led_by(3, {3}), on({1})));
  EXPECT_FALSE(state_without(led_by(1, {1}), on({1}))) << "it would be lost";
}

}  // namespace
}  // namespace logquake::kafka::reassignment_test
