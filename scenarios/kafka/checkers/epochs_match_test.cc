#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

/// Broker 1 leads, the others copy.
kafka::BatchAppended batch_of_epoch(int broker, int offset, int epoch, std::uint32_t digest = 7) {
  return {.partition = {"t", 0},
          .broker = kafka::BrokerId(broker),
          .as_leader = broker == 1,
          .epoch = kafka::LeaderEpoch(epoch),
          .base_offset = kafka::Offset(offset),
          .last_offset = kafka::Offset(offset),
          .digest = digest};
}

TEST(EpochsMatch, BreaksWhereACopyIsAnotherBatch) {  // K-INV-3
  const auto broken = [](std::uint32_t digest) {
    Witness witness(epochs_match());
    return witness.state(batch_of_epoch(1, 0, 0)).state(batch_of_epoch(2, 0, 0, digest)).broken();
  };

  EXPECT_EQ(broken(7), Clauses{});
  EXPECT_EQ(broken(8), Clauses{"K-INV-3"});
}

TEST(EpochsMatch, KnowsWhichEpochsBatchCompactionWroteAnew) {
  const auto broken = [](int epoch_of_copy) {
    Witness witness(epochs_match());
    witness.state(batch_of_epoch(1, 0, 0));
    witness.state(kafka::LogCleaned{
        .broker = kafka::BrokerId(1), .partition = {"t", 0}, .rewritten = {{kafka::Offset(0), 8}}});
    witness.state(batch_of_epoch(1, 0, 1));
    return witness.state(batch_of_epoch(2, 0, epoch_of_copy, 8)).broken();
  };

  EXPECT_EQ(broken(0), Clauses{});
  EXPECT_EQ(broken(1), Clauses{"K-INV-3"});
}

TEST(EpochsMatch, BreaksWhereACopyStandsBehindATailThatItsLeaderNeverHad) {  // K-INV-3
  const auto broken = [](int epoch_of_tail) {
    Witness witness(epochs_match());
    witness.state(batch_of_epoch(1, 0, 1)).state(batch_of_epoch(1, 1, 1));
    return witness.state(batch_of_epoch(2, 0, epoch_of_tail))
        .state(batch_of_epoch(2, 1, 1))
        .broken();
  };

  EXPECT_EQ(broken(1), Clauses{});
  EXPECT_EQ(broken(0), Clauses{"K-INV-3"});
}

TEST(EpochsMatch, LeavesAloneWhatLiesBelowTheLeadersStart) {
  Witness witness(epochs_match());
  witness.state(batch_of_epoch(2, 0, 0));
  witness.state(batch_of_epoch(1, 0, 1)).state(batch_of_epoch(1, 1, 1));
  witness.state(kafka::LogStartMoved{
      .partition = {"t", 0}, .broker = kafka::BrokerId(1), .log_start = kafka::Offset(1)});

  EXPECT_EQ(witness.state(batch_of_epoch(2, 1, 1)).broken(), Clauses{});
}

TEST(EpochsMatch, ExcusesATailThatItsLeaderLostWithItsPower) {  // K-REP-37
  Witness witness(epochs_match());
  witness.state(batch_of_epoch(1, 0, 0)).state(batch_of_epoch(2, 0, 0));
  witness.state(sim::NodeLostPower{.node = "broker-1"})
      .state(kafka::LogLoaded{.broker = kafka::BrokerId(1), .partition = {"t", 0}})
      .state(kafka::BecameLeader{
          .partition = {"t", 0}, .leader = kafka::BrokerId(1), .epoch = kafka::LeaderEpoch(1)});

  witness.state(batch_of_epoch(1, 0, 1)).state(batch_of_epoch(1, 1, 1));
  witness.state(batch_of_epoch(2, 1, 1));

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused().size(), 1U);
}

}  // namespace
}  // namespace logquake::scenario
