// The sequences that were recorded from Kafka 4.3.1: two replicas and min.insync.replicas=2.
#include "models/broker/kraft/partition_change.h"

#include <gtest/gtest.h>

namespace logquake::kafka::kraft {
namespace {

class EligibleLeaderReplicas : public ::testing::Test {
 protected:
  static constexpr BrokerId one{1};
  static constexpr BrokerId two{2};

  void fence(BrokerId id) {
    state.brokers[id].is_fenced = true;
    update(id, no_broker);
  }
  void start(BrokerId id, bool was_clean) {
    if (!was_clean) update(id, id);
    state.brokers[id].is_fenced = false;
    update(no_broker, no_broker);
  }
  void update(BrokerId leaves_isr, BrokerId unclean) {
    PartitionChange change{.state = state, .before = partition, .has_elr = true, .min_isr = 2};
    std::erase(change.isr, leaves_isr);
    change.unclean_broker = unclean;
    partition = change.result().value_or(partition);
  }
  void SetUp() override {
    for (const auto id : {one, two}) state.brokers[id] = {.id = id, .is_fenced = false};
  }

  MetadataState state;
  PartitionRecord partition{.replicas = {one, two}, .isr = {one, two}, .leader = one};
};

TEST_F(EligibleLeaderReplicas, TheControllerWaitsForTheReplicaThatStoppedCleanly) {  // K-REP-64
  fence(two);
  EXPECT_EQ(partition.elr, Replicas{two});
  fence(one);
  EXPECT_TRUE(partition.isr.empty());
  start(one, false);
  EXPECT_EQ(partition.leader, no_broker);
  EXPECT_EQ(partition.elr, Replicas{two});
  start(two, true);
  EXPECT_EQ(partition.leader, two);
  EXPECT_EQ(partition.leader_epoch, LeaderEpoch(2));
  EXPECT_FALSE(partition.is_unclean);
}

TEST_F(EligibleLeaderReplicas, TheLastKnownLeaderIsElectedAfterUncleanStopsOfAll) {  // K-REP-65
  fence(one);
  fence(two);
  start(one, false);
  EXPECT_EQ(partition.leader, no_broker);
  EXPECT_EQ(partition.last_known_leader, two);
  start(two, false);
  EXPECT_EQ(partition.leader, two);
}

}  // namespace
}  // namespace logquake::kafka::kraft
