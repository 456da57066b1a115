#include "scenarios/kafka/views/stuck_followers.h"

#include <gtest/gtest.h>

#include "models/broker/facts.h"
#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using kafka::BrokerId;
using kafka::LeaderEpoch;
using kafka::Offset;

/// Broker 1 leads in epoch 0, broker 2 follows with ten records.
class StuckFollower : public ::testing::Test {
 protected:
  StuckFollower() {
    lead(0, 0);
    simulation.record(kafka::BatchAppended{
        .partition = {"t", 0}, .broker = BrokerId(1), .as_leader = true, .last_offset = Offset(9)});
  }
  void lead(int epoch, int from) {
    simulation.record(kafka::BecameLeader{.partition = {"t", 0},
                                          .leader = BrokerId(1),
                                          .epoch = LeaderEpoch(epoch),
                                          .epoch_start = Offset(from)});
  }
  void begin_at(int offset) {
    simulation.record(kafka::LogStartMoved{
        .partition = {"t", 0}, .broker = BrokerId(1), .log_start = Offset(offset)});
  }
  void give_up() {
    simulation.record(kafka::PartitionFailed{{"t", 0}, BrokerId(2), BrokerId(1), Offset(10)});
  }
  std::string clause(const std::set<BrokerId>& gone = {}) const {
    return followers->excuse({"t", 0}, gone).value_or(CleanHistory::Excuse{}).clause;
  }

  sim::Simulation simulation;
  std::shared_ptr<const StuckFollowers> followers =
      sim::SharedView<StuckFollowers>().fed_by(simulation.trace());
};

TEST_F(StuckFollower, IsExcusedWhereItsLeaderCameBackInItsEpochWithLess) {
  lead(0, 7);
  EXPECT_EQ(clause(), "") << "it may cut its log yet";

  give_up();

  EXPECT_EQ(clause(), "K-REP-37");
  EXPECT_EQ(clause({BrokerId(2)}), "") << "nobody waits for it";
}

TEST_F(StuckFollower, IsNotExcusedWhereItsLeaderCameBackWithEverything) {
  lead(0, 10);
  simulation.record(kafka::PartitionFailed{{"t", 0}, BrokerId(2), BrokerId(1), Offset(12)});

  EXPECT_EQ(clause(), "");
}

TEST_F(StuckFollower, IsToldAndNotExcusedWhereEpochsSayWhatToCut) {
  lead(0, 10);
  lead(1, 7);

  give_up();

  EXPECT_EQ(clause(), "");
  EXPECT_TRUE(followers->why({"t", 0}).starts_with("broker 2 marks t-0 as failed"));
}

TEST_F(StuckFollower, IsExcusedBelowWhereItsLeadersLogHadBegunBefore) {
  give_up();
  begin_at(20);
  EXPECT_EQ(clause(), "") << "retention came later";

  give_up();

  EXPECT_EQ(clause(), "K-REP-17");
}

TEST_F(StuckFollower, IsExcusedWhereADeposedControllerMadeItsLeaderGiveUp) {  // K-ISR-7
  const auto is_unknown_to = [&](const std::string& controller) {
    simulation.record(kafka::IsrChangeAbandoned{{"t", 0}, BrokerId(1), LeaderEpoch(0), controller});
  };
  simulation.record(kafka::ControllerElected{BrokerId(3), kafka::ControllerEpoch(1)});
  simulation.record(kafka::ControllerElected{BrokerId(2), kafka::ControllerEpoch(2)});

  is_unknown_to("broker-2");
  EXPECT_EQ(clause(), "");
  is_unknown_to("broker-3");
  EXPECT_EQ(clause(), "K-ISR-7");
  lead(1, 10);
  EXPECT_EQ(clause(), "");
}

}  // namespace
}  // namespace logquake::scenario
