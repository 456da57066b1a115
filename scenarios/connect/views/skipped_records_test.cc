#include "scenarios/connect/views/skipped_records.h"

#include <gtest/gtest.h>

#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

/// A sink that reads t-0 from broker 1, whose log begins with one batch of epoch 0.
class Reading {
 public:
  explicit Reading(int last_offset) {
    simulation_.record(kafka::BatchAppended{
        .partition = {"t", 0}, .broker = broker_, .last_offset = kafka::Offset(last_offset)});
  }
  void deliver(int offset, int epoch) {
    kafka::client::RecordDelivered fact{
        .group = "connect-sink", .partition = {"t", 0}, .offset = kafka::Offset(offset)};
    fact.leader_epoch = kafka::LeaderEpoch(epoch);
    skipped_.deliver(fact, *history_);
  }
  void place(int offset, const std::string& why) {
    skipped_.place({.group = "connect-sink",
                    .partition = {"t", 0},
                    .offset = kafka::Offset(offset),
                    .why = why},
                   *history_);
  }
  void lead(int epoch) {
    simulation_.record(kafka::BecameLeader{
        .partition = {"t", 0}, .leader = broker_, .epoch = kafka::LeaderEpoch(epoch)});
  }
  void lose_the_log() {
    simulation_.record(sim::NodeLostPower{.node = "broker-1"});
    simulation_.record(kafka::LogLoaded{.broker = broker_, .partition = {"t", 0}});
  }
  bool is_excused(int offset) const {
    return skipped_.excuse({"t", 0}, kafka::Offset(offset)).has_value();
  }

 private:
  kafka::BrokerId broker_{1};
  sim::Simulation simulation_;
  std::shared_ptr<const CleanHistory> history_ =
      sim::SharedView<CleanHistory>().fed_by(simulation_.trace());
  SkippedRecords skipped_;
};

TEST(SkippedRecords, AreThoseInThePlaceOfWhatWasDeliveredAfterItsLoss) {  // K-CON-7
  Reading sink(1);
  sink.deliver(0, 0);
  sink.lose_the_log();
  sink.lead(1);

  sink.deliver(1, 0);
  EXPECT_FALSE(sink.is_excused(1)) << "it may notice yet";
  sink.deliver(2, 1);
  EXPECT_TRUE(sink.is_excused(1));
  EXPECT_FALSE(sink.is_excused(0)) << "validation must take it back there";
  sink.deliver(1, 1);
  EXPECT_FALSE(sink.is_excused(1));
}

TEST(SkippedRecords, AreThoseThatALeaderWritesAnewInItsOwnEpoch) {  // K-REP-37
  const auto is_excused = [](int epoch_after_loss) {
    Reading sink(0);
    sink.lead(1);
    sink.deliver(0, 0);
    sink.lose_the_log();
    sink.lead(epoch_after_loss);
    sink.deliver(1, epoch_after_loss);
    return sink.is_excused(0);
  };

  EXPECT_TRUE(is_excused(1));
  EXPECT_FALSE(is_excused(2)) << "validation must take it back there";
}

TEST(SkippedRecords, AreThoseBelowACommittedOffsetInANewLog) {  // C-SNK-10
  Reading sink(2);
  sink.deliver(1, 0);
  sink.deliver(2, 0);
  sink.lose_the_log();
  sink.lead(1);

  sink.place(3, "committed");
  sink.deliver(3, 1);

  EXPECT_TRUE(sink.is_excused(2));
  EXPECT_FALSE(sink.is_excused(3));
}

TEST(SkippedRecords, AreThoseBeforeTheEndOfAShorterLogAtWhichTheSinkIsPut) {  // K-REP-37
  Reading sink(2);
  sink.lead(1);
  sink.deliver(2, 0);
  sink.lose_the_log();
  sink.lead(1);

  sink.place(3, "committed");
  EXPECT_FALSE(sink.is_excused(0)) << "it may notice yet";
  sink.place(2, "truncation");
  EXPECT_TRUE(sink.is_excused(1));
  EXPECT_FALSE(sink.is_excused(2));
}

}  // namespace
}  // namespace logquake::scenario
