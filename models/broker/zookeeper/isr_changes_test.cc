#include <gtest/gtest.h>

#include "models/broker/controller/controller.h"

namespace logquake::kafka {
namespace {

/// Broker 1 leads t-0 in epoch 4 with broker 2, under version 7; broker 3 is alive and not in sync.
class AskedForAnIsr : public ::testing::Test {
 protected:
  AskedForAnIsr() {
    for (const BrokerId id : all) controller.set_broker(id, {});
    controller.set_topic("t", {.topic_id = {1, 2}, .partitions = {{0, all}}}, false);
    controller.set_state(partition, stored);
  }
  ErrorCode answer_to(int epoch, int version, const Replicas& isr) const {
    const auto next =
        controller.altered(partition, {BrokerId(1), LeaderEpoch(epoch), isr, {}, version});
    return next ? ErrorCode::none : next.error().code;
  }

  const Replicas all{BrokerId(1), BrokerId(2), BrokerId(3)};
  const TopicPartition partition{"t", 0};
  const LeaderAndIsr stored{
      BrokerId(1), LeaderEpoch(4), {BrokerId(1), BrokerId(2)}, ControllerEpoch(1), 7};
  Controller controller{BrokerId(2), ControllerEpoch(2)};
};

TEST_F(AskedForAnIsr, TheControllerKeepsTheLeaderEpochAndWritesItsOwn) {  // K-ISR-6, K-REP-2
  const auto next = controller.altered(partition, {BrokerId(1), LeaderEpoch(4), all, {}, 7});

  EXPECT_EQ(*next, (LeaderAndIsr{BrokerId(1), LeaderEpoch(4), all, ControllerEpoch(2), 7}));
}

TEST_F(AskedForAnIsr, TheControllerKnowsWhoIsBehindAndWhoIsAhead) {  // K-ISR-6
  EXPECT_EQ(answer_to(3, 7, all), ErrorCode::fenced_leader_epoch);
  EXPECT_EQ(answer_to(4, 6, all), ErrorCode::invalid_update_version);
  EXPECT_EQ(answer_to(5, 7, all), ErrorCode::not_controller);
  EXPECT_EQ(answer_to(4, 8, all), ErrorCode::not_controller);
  EXPECT_TRUE(controller.altered({"t", 1}, stored).is(ErrorCode::unknown_topic_or_partition));
  EXPECT_EQ(controller.topic_with({1, 3}), nullptr);
}

TEST_F(AskedForAnIsr, WhoseAnswerWasLostGetsItAgain) {  // K-ISR-5, K-ISR-6
  EXPECT_EQ(*controller.altered(partition, {BrokerId(1), LeaderEpoch(4), stored.isr, {}, 6}),
            stored);
}

TEST_F(AskedForAnIsr, TheControllerTakesNobodyInWhoIsStoppingOrGone) {  // K-ISR-3
  controller.begin_shutdown(BrokerId(3));
  EXPECT_EQ(answer_to(4, 7, all), ErrorCode::ineligible_replica);

  controller.remove_broker(BrokerId(3));
  EXPECT_EQ(answer_to(4, 7, all), ErrorCode::ineligible_replica);
  EXPECT_EQ(answer_to(4, 7, {BrokerId(1)}), ErrorCode::none);
}

}  // namespace
}  // namespace logquake::kafka
