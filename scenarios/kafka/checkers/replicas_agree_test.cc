#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::replicas_agree_test {
namespace {

using kafka::BrokerId;
using kafka::LeaderEpoch;
using kafka::Offset;
using testing::Clauses;
using testing::Witness;

kafka::BatchAppended appended(int broker, std::int64_t offset, int epoch, std::uint32_t digest) {
  return {.partition = {"t", 0},
          .broker = BrokerId(broker),
          .epoch = LeaderEpoch(epoch),
          .base_offset = Offset(offset),
          .last_offset = Offset(offset),
          .digest = digest};
}
kafka::HighWatermarkAdvanced leader_commits(std::int64_t offset) {
  return {.partition = {"t", 0}, .leader = BrokerId(1), .offset = Offset(offset)};
}
kafka::FollowerHighWatermarkMoved follower_commits(std::int64_t offset) {
  return {.partition = {"t", 0},
          .broker = BrokerId(2),
          .offset = Offset(offset),
          .log_end = Offset(offset)};
}
kafka::LogTruncated cut(std::int64_t to, std::int64_t watermark, bool is_leader = false) {
  return {.partition = {"t", 0},
          .broker = BrokerId(2),
          .to = Offset(to),
          .high_watermark = Offset(watermark),
          .is_leader = is_leader};
}

/// Broker 3, which has nothing, leads.
void elect_uncleanly(Witness& witness) {
  witness.state(kafka::LeaderElected{
      .partition = {"t", 0}, .leader = BrokerId(3), .isr = {BrokerId(3)}, .unclean = true});
  witness.state(
      kafka::BecameLeader{.partition = {"t", 0}, .leader = BrokerId(3), .epoch = LeaderEpoch(1)});
}

TEST(ReplicasAgree, PassesEqualLogs) {
  Witness witness(replicas_agree());

  witness.state(appended(1, 0, 0, 11)).state(appended(2, 0, 0, 11));
  witness.state(leader_commits(1)).state(follower_commits(1)).end();

  EXPECT_EQ(witness.broken(), Clauses{});
}

TEST(ReplicasAgree, BreaksWhereCommittedBatchesDiffer) {
  const auto compare = [](const kafka::BatchAppended& leaders, const kafka::BatchAppended& other) {
    Witness witness(replicas_agree());
    witness.state(leaders).state(other).state(leader_commits(1)).state(follower_commits(1)).end();
    return witness.broken();
  };

  EXPECT_EQ(compare(appended(1, 0, 0, 11), appended(2, 0, 0, 12)), Clauses{"K-INV-2"});
  EXPECT_EQ(compare(appended(1, 0, 1, 11), appended(2, 0, 0, 11)), Clauses{"K-INV-2"});
}

// A follower keeps old batches until it hears where its leader's log begins now.
TEST(ReplicasAgree, ComparesOnlyWhatBothLogsStillHave) {  // K-INV-2
  const auto broken_where_the_leaders_log_begins_at = [](std::int64_t start) {
    Witness witness(replicas_agree());
    witness.state(appended(1, 0, 1, 11)).state(appended(1, 1, 1, 12)).state(leader_commits(2));
    witness.state(kafka::LogStartMoved{.partition = {"t", 0},
                                       .broker = BrokerId(1),
                                       .log_start = Offset(start),
                                       .high_watermark = Offset(2)});
    witness.state(appended(2, 0, 0, 99)).state(appended(2, 1, 1, 12)).state(follower_commits(2));
    return witness.end().broken();
  };

  EXPECT_EQ(broken_where_the_leaders_log_begins_at(1), Clauses{});
  EXPECT_EQ(broken_where_the_leaders_log_begins_at(0), Clauses{"K-INV-2"});
}

// Broker 3 is about to begin where broker 1, its leader, begins: broker 2 has not done so yet.
TEST(ReplicasAgree, ComparesNothingThatTheLeaderHasRetired) {  // K-INV-2
  const auto broken_where_the_leaders_log_begins_at = [](std::int64_t start) {
    Witness witness(replicas_agree());
    witness.state(appended(2, 0, 1, 12)).state(appended(2, 1, 1, 13)).state(follower_commits(2));
    witness.state(kafka::BecameLeader{.partition = {"t", 0}, .leader = BrokerId(1)});
    witness.state(kafka::LogStartMoved{.partition = {"t", 0},
                                       .broker = BrokerId(1),
                                       .log_start = Offset(start),
                                       .high_watermark = Offset(2)});
    witness.state(appended(3, 0, 0, 99)).state(appended(3, 1, 1, 13));
    auto heard = follower_commits(2);
    heard.broker = BrokerId(3);
    return witness.state(heard).end().broken();
  };

  EXPECT_EQ(broken_where_the_leaders_log_begins_at(1), Clauses{});
  EXPECT_EQ(broken_where_the_leaders_log_begins_at(0), Clauses{"K-INV-2"});
}

// Of two segments a power loss takes the first, and who copies the log has the same hole.
TEST(ReplicasAgree, ExcusesAHoleThatAPowerLossMayHaveMade) {  // K-INV-11, K-REC-4
  const auto copy_of_a_log_synced_up_to = [](std::int64_t durable) {
    Witness witness(replicas_agree());
    for (const int offset : {0, 1, 2}) witness.state(appended(1, offset, 0, 11));
    witness.state(appended(2, 0, 0, 11));
    witness.state(kafka::LogFlushed{
        .broker = BrokerId(1), .partition = {"t", 0}, .recovery_point = Offset(durable)});
    witness.state(sim::NodeLostPower{.node = "broker-1"});
    witness.state(
        kafka::LogLoaded{.broker = BrokerId(1), .partition = {"t", 0}, .log_end = Offset(3)});
    witness.state(appended(2, 2, 0, 11)).end();
    return witness;
  };

  EXPECT_EQ(copy_of_a_log_synced_up_to(1).broken(), Clauses{});
  EXPECT_EQ(copy_of_a_log_synced_up_to(1).excused().size(), 1U);
  EXPECT_EQ(copy_of_a_log_synced_up_to(3).broken(), Clauses{"K-INV-11"});
}

TEST(ReplicasAgree, LeavesWhatIsNotCommittedAlone) {
  Witness witness(replicas_agree());

  witness.state(appended(1, 0, 0, 11)).state(appended(2, 0, 0, 12)).state(leader_commits(1)).end();

  EXPECT_EQ(witness.broken(), Clauses{});
}

TEST(ReplicasAgree, JudgesAgainWhatIsWrittenAfterACut) {
  Witness witness(replicas_agree());
  witness.state(appended(1, 0, 0, 11)).state(appended(2, 0, 0, 11));
  witness.state(leader_commits(1)).state(follower_commits(1));

  elect_uncleanly(witness);
  witness.state(cut(0, 1)).state(appended(2, 0, 1, 12));
  witness.state(follower_commits(1)).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{"K-REP-41"});
}

TEST(ReplicasAgree, ExcusesACutThatAPowerLossUndid) {  // K-INV-17
  const auto broken = [](bool is_unclean) {
    Witness witness(replicas_agree());
    witness.state(appended(1, 0, 0, 11)).state(appended(2, 0, 0, 11));
    witness.state(leader_commits(1)).state(follower_commits(1));
    if (is_unclean) elect_uncleanly(witness);
    witness.state(cut(0, 1));
    witness.state(
        kafka::LogLoaded{.broker = BrokerId(2), .partition = {"t", 0}, .log_end = Offset(1)});
    return witness.state(cut(0, 1)).end().broken();
  };

  EXPECT_EQ(broken(true), Clauses{});
  EXPECT_EQ(broken(false), Clauses{"K-INV-17"});
}

// Broker 2 has copied what compaction left, a batch at 0 and one at 3, and has lost the latter with
// its power.
TEST(ReplicasAgree, LetsACutTakeOffsetsThatCompactionHasEmptied) {  // K-INV-17, K-INV-21
  const auto broken = [](bool is_compacted) {
    Witness witness(replicas_agree());
    for (int offset = 0; offset < 4; ++offset) witness.state(appended(1, offset, offset / 2, 11));
    witness.state(leader_commits(4));
    if (is_compacted) {
      witness.state(kafka::LogCleaned{.broker = BrokerId(1),
                                      .partition = {"t", 0},
                                      .end = Offset(3),
                                      .high_watermark = Offset(4),
                                      .removed = {{Offset(1), Offset(2)}}});
      witness.state(appended(2, 0, 0, 11)).state(appended(2, 3, 1, 11));
    } else {
      for (int offset = 0; offset < 4; ++offset) witness.state(appended(2, offset, offset / 2, 11));
    }
    witness.state(
        kafka::LogLoaded{.broker = BrokerId(2), .partition = {"t", 0}, .log_end = Offset(3)});
    return witness.state(cut(2, 3)).end().broken();
  };

  EXPECT_EQ(broken(true), Clauses{});
  EXPECT_EQ(broken(false), Clauses{"K-INV-17"});
}

TEST(ReplicasAgree, BreaksWhereOffsetsAreNotDenseOrEpochsFall) {
  const auto broken_by_a_second = [](const kafka::BatchAppended& second) {
    return Witness(replicas_agree()).state(appended(1, 0, 1, 11)).state(second).broken();
  };

  EXPECT_EQ(broken_by_a_second(appended(1, 1, 1, 12)), Clauses{});
  EXPECT_EQ(broken_by_a_second(appended(1, 2, 1, 12)), Clauses{"K-INV-11"});
  EXPECT_EQ(broken_by_a_second(appended(1, 0, 1, 12)), Clauses{"K-INV-11"});
  EXPECT_EQ(broken_by_a_second(appended(1, 1, 0, 12)), Clauses{"K-INV-11"});
}

// Broker 1 has compacted the batch at offset 0 away and the one at 1 anew; broker 2 copies that, or
// what was there before.
TEST(ReplicasAgree, LetsCompactionMakeLogsDiffer) {  // K-INV-2, K-INV-21
  const kafka::LogCleaned cleaned{.broker = BrokerId(1),
                                  .partition = {"t", 0},
                                  .end = Offset(2),
                                  .high_watermark = Offset(3),
                                  .removed = {{Offset(0), Offset(0)}},
                                  .rewritten = {{Offset(1), 22}}};
  const auto broken_by = [&](const std::vector<kafka::BatchAppended>& copied) {
    Witness witness(replicas_agree());
    witness.state(appended(2, 0, 0, 11));
    for (int offset = 0; offset < 4; ++offset)
      witness.state(appended(1, offset, 0, 11 + static_cast<std::uint32_t>(offset)));
    witness.state(leader_commits(4)).state(cleaned);
    for (const auto& batch : copied) witness.state(batch);
    return witness.state(follower_commits(4)).end().broken();
  };

  EXPECT_EQ(broken_by({appended(2, 1, 0, 22), appended(2, 2, 0, 13)}), Clauses{});
  EXPECT_EQ(broken_by({appended(2, 1, 0, 12), appended(2, 2, 0, 13)}), Clauses{});
  EXPECT_EQ(broken_by({appended(2, 2, 0, 13)}), Clauses{"K-INV-11"}) << "offset 1 is still there";
  EXPECT_EQ(broken_by({appended(2, 1, 0, 22), appended(2, 2, 0, 99)}), Clauses{"K-INV-2"});
}

TEST(ReplicasAgree, LetsACopyHaveTheGapsOfACompactedLog) {
  const auto broken_with = [](std::vector<kafka::OffsetRange> removed) {
    Witness witness(replicas_agree());
    witness.state(appended(2, 0, 0, 11));
    for (int offset = 0; offset < 3; ++offset) witness.state(appended(1, offset, 0, 11));
    witness.state(kafka::LogCleaned{.broker = BrokerId(1),
                                    .partition = {"t", 0},
                                    .end = Offset(2),
                                    .high_watermark = Offset(3),
                                    .removed = std::move(removed)});
    return witness.state(appended(2, 2, 0, 11)).broken();
  };

  EXPECT_EQ(broken_with({{Offset(1), Offset(1)}}), Clauses{});
  EXPECT_EQ(broken_with({}), Clauses{"K-INV-11"});
}

TEST(ReplicasAgree, BreaksWhereCompactionGoesBeyondWhatIsCommitted) {
  const auto broken_below = [](std::int64_t high_watermark) {
    return Witness(replicas_agree())
        .state(kafka::LogCleaned{.broker = BrokerId(1),
                                 .partition = {"t", 0},
                                 .end = Offset(5),
                                 .high_watermark = Offset(high_watermark)})
        .broken();
  };

  EXPECT_EQ(broken_below(5), Clauses{});
  EXPECT_EQ(broken_below(4), Clauses{"K-INV-21"});
}

TEST(ReplicasAgree, BreaksWhereALeaderCutsOrSomebodyCutsBelowTheHighWatermark) {
  const auto factory = replicas_agree();

  EXPECT_EQ(Witness(factory).state(cut(3, 3)).end().broken(), Clauses{});
  EXPECT_EQ(Witness(factory).state(cut(3, 3, true)).broken(), Clauses{"K-INV-10"});
  EXPECT_EQ(Witness(factory).state(cut(2, 3)).broken(), Clauses{"K-INV-17"});

  for (const int held : {2, 3}) {  // what broker 2 had when broker 3 took over
    Witness unclean(factory);
    for (int offset = 0; offset < held; ++offset) unclean.state(appended(2, offset, 0, 11));
    elect_uncleanly(unclean);
    if (held == 2) unclean.state(appended(2, 2, 1, 12)).state(follower_commits(3));
    EXPECT_EQ(unclean.state(cut(2, 3)).broken(), held == 3 ? Clauses{} : Clauses{"K-INV-17"});
  }

  // A restart believes the high watermark of a log that is gone (K-REC-5).
  Witness believes(factory);
  elect_uncleanly(believes.state(appended(2, 0, 0, 11)).state(appended(2, 1, 0, 11)));
  EXPECT_EQ(believes.state(appended(2, 2, 1, 12)).state(cut(2, 3)).broken(), Clauses{});
}

// Another follower has retired more than that, and its leader has not.
TEST(ReplicasAgree, LetsAFollowerGoOnWhereItsLogWasCut) {  // K-INV-11
  const auto broken_where_it_goes_on_at = [](std::int64_t offset) {
    Witness witness(replicas_agree());
    for (const int each : {0, 1, 2}) witness.state(appended(2, each, 0, 11));
    witness.state(
        kafka::LogStartMoved{.partition = {"t", 0}, .broker = BrokerId(3), .log_start = Offset(7)});
    auto tail = cut(1, 0);
    tail.from = Offset(3);
    return witness.state(tail).state(appended(2, offset, 1, 12)).broken();
  };

  EXPECT_EQ(broken_where_it_goes_on_at(1), Clauses{});
  EXPECT_EQ(broken_where_it_goes_on_at(7), Clauses{"K-INV-11"});
}

TEST(ReplicasAgree, KnowsThatABatchIsCutOffWhole) {  // K-REP-36
  Witness witness(replicas_agree());
  auto batch = appended(2, 0, 0, 11);
  batch.last_offset = Offset(50);

  witness.state(batch).state(cut(1, 0)).state(appended(2, 0, 1, 12));

  EXPECT_EQ(witness.broken(), Clauses{});
}

// A follower whose every record its leader has retired begins anew where that log begins.
TEST(ReplicasAgree, LetsAFollowerCutOffWhatItsLeaderHasRetired) {
  const auto broken_where_the_leader_begins_at = [](std::int64_t start) {
    Witness witness(replicas_agree());
    witness.state(appended(1, 0, 0, 11)).state(appended(2, 0, 0, 11));
    witness.state(leader_commits(1)).state(follower_commits(1));
    witness.state(kafka::LogStartMoved{
        .partition = {"t", 0}, .broker = BrokerId(1), .log_start = Offset(start)});
    auto all = cut(0, 1);
    all.from = Offset(1);
    return witness.state(all).broken();
  };

  EXPECT_EQ(broken_where_the_leader_begins_at(7), Clauses{});
  EXPECT_EQ(broken_where_the_leader_begins_at(0), Clauses{"K-INV-17"});
}

}  // namespace
}  // namespace logquake::scenario::replicas_agree_test
