#include "scenarios/kafka/checkers/skipped_records.h"

#include <gtest/gtest.h>

#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

TEST(SkippedRecords, AreThoseInThePlaceOfWhatWasDeliveredAfterItsLoss) {  // K-CON-7
  sim::Simulation simulation;
  const auto history = sim::SharedView<CleanHistory>().fed_by(simulation.trace());
  SkippedRecords skipped;
  const auto deliver = [&](int offset, int epoch) {
    kafka::client::RecordDelivered fact{
        .group = "connect-sink", .partition = {"t", 0}, .offset = kafka::Offset(offset)};
    fact.leader_epoch = kafka::LeaderEpoch(epoch);
    skipped.deliver(fact, *history);
  };
  const auto is_excused = [&](int offset) {
    return skipped.excuse("t-0", kafka::Offset(offset)).has_value();
  };
  const kafka::BrokerId broker(1);
  simulation.record(kafka::BatchAppended{.partition = "t-0",
                                         .broker = broker,
                                         .epoch = kafka::LeaderEpoch(0),
                                         .last_offset = kafka::Offset(1)});
  deliver(0, 0);
  simulation.record(sim::NodeLostPower{.node = "broker-1"});
  simulation.record(kafka::LogLoaded{.broker = broker, .partition = "t-0"});
  simulation.record(
      kafka::BecameLeader{.partition = "t-0", .leader = broker, .epoch = kafka::LeaderEpoch(1)});

  deliver(1, 0);
  EXPECT_FALSE(is_excused(1)) << "it may notice yet";
  deliver(2, 1);
  EXPECT_TRUE(is_excused(1));
  EXPECT_FALSE(is_excused(0)) << "validation must take it back there";
  deliver(1, 1);
  EXPECT_FALSE(is_excused(1));
}

TEST(SkippedRecords, AreThoseThatALeaderWritesAnewInItsOwnEpoch) {  // K-REP-37
  const auto is_excused = [](int epoch_after_loss) {
    sim::Simulation simulation;
    const auto history = sim::SharedView<CleanHistory>().fed_by(simulation.trace());
    SkippedRecords skipped;
    const auto deliver = [&](int offset, int epoch) {
      kafka::client::RecordDelivered fact{
          .group = "connect-sink", .partition = {"t", 0}, .offset = kafka::Offset(offset)};
      fact.leader_epoch = kafka::LeaderEpoch(epoch);
      skipped.deliver(fact, *history);
    };
    const kafka::BrokerId broker(1);
    const auto lead = [&](int epoch) {
      simulation.record(kafka::BecameLeader{
          .partition = "t-0", .leader = broker, .epoch = kafka::LeaderEpoch(epoch)});
    };
    simulation.record(kafka::BatchAppended{.partition = "t-0", .broker = broker});
    lead(1);
    deliver(0, 0);
    simulation.record(sim::NodeLostPower{.node = "broker-1"});
    simulation.record(kafka::LogLoaded{.broker = broker, .partition = "t-0"});
    lead(epoch_after_loss);
    deliver(1, epoch_after_loss);
    return skipped.excuse("t-0", kafka::Offset(0)).has_value();
  };

  EXPECT_TRUE(is_excused(1));
  EXPECT_FALSE(is_excused(2)) << "validation must take it back there";
}

}  // namespace
}  // namespace logquake::scenario
