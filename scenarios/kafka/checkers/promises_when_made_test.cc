#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::testing::promises_when_made_test {
namespace {

using kafka::BrokerId;
using kafka::LeaderEpoch;
using kafka::Offset;

constexpr DurabilityProfile safe{
    .replicas = 3, .min_insync_replicas = 2, .unclean_leader_election = false};

kafka::BecameLeader leads(int broker, int epoch, int start, int high_watermark) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(broker),
          .epoch = LeaderEpoch(epoch),
          .isr = {BrokerId(1), BrokerId(2)},
          .epoch_start = Offset(start),
          .high_watermark = Offset(high_watermark)};
}

kafka::BatchAppended appends(int broker, int offset, bool as_leader = false) {
  return {.partition = {"orders", 0},
          .broker = BrokerId(broker),
          .as_leader = as_leader,
          .epoch = LeaderEpoch(0),
          .base_offset = Offset(offset),
          .last_offset = Offset(offset),
          .digest = 7,
          .producer_id = {},
          .producer_epoch = {}};
}

kafka::HighWatermarkAdvanced commits(int broker, int offset, int log_end) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(broker),
          .epoch = LeaderEpoch(0),
          .offset = Offset(offset),
          .log_end = Offset(log_end)};
}

kafka::ProduceAcknowledged answers(int broker, int offset, std::int16_t acks = -1) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(broker),
          .epoch = LeaderEpoch(0),
          .base_offset = Offset(offset),
          .last_offset = Offset(offset),
          .acks = acks};
}

kafka::LogLoaded loads(int broker, int end) {
  return {.broker = BrokerId(broker),
          .partition = {"orders", 0},
          .log_start = {},
          .log_end = Offset(end),
          .high_watermark = {}};
}

/// Broker 1 leads, broker 2 has all that it has, and one record is committed.
Witness one_record() {
  Witness witness(promises_hold_when_made(safe));
  witness.state(kafka::BrokerStarted{BrokerId(2), true, 0})
      .state(leads(1, 0, 0, 0))
      .state(appends(1, 0, true))
      .state(appends(2, 0))
      .state(commits(1, 1, 1));
  return witness;
}

TEST(PromisesWhenMade, AnAnswerIsForWhatAllInSyncHave) {
  EXPECT_TRUE(one_record().state(answers(1, 0)).end().broken().empty());
}

TEST(PromisesWhenMade, OneLogIsEnoughOnlyForAPartitionWithOneReplica) {
  const auto answer_alone = [](std::vector<BrokerId> replicas) {
    auto alone = leads(1, 0, 0, 0);
    alone.isr = {BrokerId(1)};
    Witness witness(promises_hold_when_made(safe));
    return witness
        .state(kafka::LeaderElected{.partition = {"orders", 0},
                                    .leader = BrokerId(1),
                                    .epoch = LeaderEpoch(0),
                                    .isr = alone.isr,
                                    .replicas = std::move(replicas)})
        .state(alone)
        .state(appends(1, 0, true))
        .state(commits(1, 1, 1))
        .state(answers(1, 0))
        .broken();
  };

  EXPECT_EQ(answer_alone({BrokerId(1)}), Clauses{});
  EXPECT_EQ(answer_alone({BrokerId(1), BrokerId(2)}), Clauses{"K-REP-26"});
}

TEST(PromisesWhenMade, AnAnswerBeyondTheHighWatermarkIsHollow) {
  EXPECT_EQ(one_record().state(appends(1, 1, true)).state(answers(1, 1)).broken(),
            Clauses{"K-REP-26"});
  EXPECT_TRUE(one_record().state(appends(1, 1, true)).state(answers(1, 1, 1)).broken().empty());
}

TEST(PromisesWhenMade, AHighWatermarkThatAMemberHasNotReachedIsHollow) {
  auto witness = one_record();
  witness.state(appends(1, 1, true)).state(commits(1, 2, 2)).state(answers(1, 1));

  EXPECT_EQ(witness.broken(), Clauses{"K-REP-26"});
}

TEST(PromisesWhenMade, WhomTheControllerHasInSyncCountsBeforeTheLeaderHearsOfIt) {
  const auto commit_after = [](std::vector<BrokerId> stored) {
    return one_record()
        .state(appends(3, 0))
        .state(kafka::IsrAltered{{"orders", 0}, BrokerId(1), LeaderEpoch(0), std::move(stored)})
        .state(appends(1, 1, true))
        .state(appends(2, 1))
        .state(commits(1, 2, 2))
        .broken();
  };

  EXPECT_EQ(commit_after({BrokerId(1), BrokerId(2), BrokerId(3)}), Clauses{"K-INV-6"});
  EXPECT_EQ(commit_after({BrokerId(1), BrokerId(2)}), Clauses{});
}

TEST(PromisesWhenMade, WhoLeadsHasAllThatWasCommitted) {
  EXPECT_TRUE(one_record().state(leads(2, 1, 1, 0)).broken().empty());
  EXPECT_EQ(one_record().state(leads(3, 1, 0, 0)).broken(), Clauses{"K-INV-4"});
  EXPECT_EQ(one_record()
                .state(kafka::LogTruncated{.partition = {"orders", 0},
                                           .broker = BrokerId(2),
                                           .epoch = LeaderEpoch(1),
                                           .to = Offset(0),
                                           .from = Offset(1),
                                           .high_watermark = Offset(0),
                                           .why = ""})
                .state(leads(2, 1, 0, 0))
                .broken(),
            Clauses{"K-INV-4"});
}

TEST(PromisesWhenMade, APowerLossCountsUntilTheLogsOfEveryDirectoryWereRead) {
  const auto loaded_empty_after = [](bool has_failed) {
    auto witness = one_record();
    witness.state(sim::NodeLostPower{.node = "broker-2"});
    if (has_failed) witness.state(kafka::LogDirectoryFailed{BrokerId(2), "one", "", ""});
    return witness.state(kafka::BrokerStarted{BrokerId(2), false, 0}).state(loads(2, 0)).broken();
  };

  EXPECT_EQ(loaded_empty_after(true), Clauses{});
  EXPECT_EQ(loaded_empty_after(false), Clauses{"K-INV-20"});
}

TEST(PromisesWhenMade, WhoLostItsPowerIsExcused) {
  auto witness = one_record();
  witness.state(sim::NodeLostPower{.node = "broker-2"})
      .state(loads(2, 0))
      .state(leads(2, 1, 0, 0))
      .state(appends(2, 0, true));

  EXPECT_TRUE(witness.end().broken().empty());
}

// Only what was promised before is void.
TEST(PromisesWhenMade, AreJudgedAgainOnceAnotherEpochHasBegun) {
  const auto in_epoch = [](auto fact) {
    fact.epoch = LeaderEpoch(1);
    return fact;
  };
  auto witness = one_record();
  witness.state(sim::NodeLostPower{.node = "broker-2"})
      .state(loads(2, 0))
      .state(leads(2, 1, 0, 0))
      .state(in_epoch(appends(2, 0, true)))
      .state(in_epoch(commits(2, 1, 1)));
  EXPECT_TRUE(witness.state(answers(1, 0)).broken().empty()) << "a deposed leader's word";

  EXPECT_EQ(witness.state(in_epoch(answers(2, 0))).broken(), Clauses{"K-REP-26"});
}

TEST(PromisesWhenMade, AProcessThatDiesLosesNothing) {
  EXPECT_EQ(one_record().state(loads(2, 0)).broken(), Clauses{"K-INV-20"});
  EXPECT_TRUE(one_record().state(loads(2, 1)).broken().empty());
}

TEST(PromisesWhenMade, WhatWasSyncedOutlivesThePower) {
  auto witness = one_record();
  witness.state(kafka::LogFlushed{BrokerId(2), {"orders", 0}, Offset(1)})
      .state(sim::NodeLostPower{.node = "broker-2"})
      .state(loads(2, 0));

  EXPECT_EQ(witness.broken(), Clauses{"K-INV-20"});
}

TEST(PromisesWhenMade, WhoJoinsHasWhatTheLeaderBelieves) {
  const auto joins = [](int end) {
    return kafka::IsrExpanded{.partition = {"orders", 0},
                              .leader = BrokerId(1),
                              .epoch = LeaderEpoch(0),
                              .isr = {BrokerId(1), BrokerId(2), BrokerId(3)},
                              .added = {BrokerId(3)},
                              .epoch_start = {},
                              .high_watermark = Offset(1),
                              .follower_end = Offset(end)};
  };

  EXPECT_EQ(one_record().state(joins(1)).broken(), Clauses{"K-INV-16"});
  EXPECT_TRUE(one_record().state(appends(3, 0)).state(joins(1)).broken().empty());
}

// Where a leader comes back in its own epoch without what it had, the others cannot tell, and keep
// theirs.
TEST(PromisesWhenMade, WhoKeptItsLogUnderALeaderThatLostItsOwnMayJoin) {
  auto witness = one_record();
  witness.state(appends(3, 0))
      .state(sim::NodeLostPower{.node = "broker-1"})
      .state(loads(1, 0))
      .state(leads(1, 0, 0, 0))
      .state(appends(1, 0, true))
      .state(leads(1, 1, 1, 0))
      .state(kafka::IsrExpanded{.partition = {"orders", 0},
                                .leader = BrokerId(1),
                                .epoch = LeaderEpoch(1),
                                .isr = {BrokerId(1), BrokerId(3)},
                                .added = {BrokerId(3)},
                                .epoch_start = Offset(1),
                                .high_watermark = Offset(0),
                                .follower_end = Offset(1)});

  EXPECT_TRUE(witness.broken().empty()) << witness.told();
}

// Broker 1 leads without what it lost, and the others never hear of it: the next leader and broker
// 3 still have all.
TEST(PromisesWhenMade, WhoKeptItsLogBesideALeaderThatLostItsOwnMayJoin) {  // K-INV-16
  const auto broken = [](bool hears_of_it) {
    auto witness = one_record();
    witness.state(appends(3, 0)).state(sim::NodeLostPower{.node = "broker-1"}).state(loads(1, 0));
    witness.state(leads(1, 1, 0, 0));
    if (hears_of_it) {
      witness.state(kafka::LogTruncated{.partition = {"orders", 0},
                                        .broker = BrokerId(3),
                                        .epoch = LeaderEpoch(1),
                                        .to = Offset(0),
                                        .from = Offset(1),
                                        .high_watermark = Offset(0),
                                        .why = ""});
    }
    witness.state(leads(2, 2, 1, 0));
    return witness
        .state(kafka::IsrExpanded{.partition = {"orders", 0},
                                  .leader = BrokerId(2),
                                  .epoch = LeaderEpoch(2),
                                  .isr = {BrokerId(2), BrokerId(3)},
                                  .added = {BrokerId(3)},
                                  .epoch_start = Offset(1),
                                  .high_watermark = Offset(0),
                                  .follower_end = Offset(1)})
        .broken();
  };

  EXPECT_EQ(broken(false), Clauses{});
  EXPECT_EQ(broken(true), Clauses{"K-INV-16"});
}

// It has fetched nothing yet where its leader's log begins, and lacks nothing.
TEST(PromisesWhenMade, WhoBeginsAnewWhereTheLogBeginsMayJoin) {
  auto witness = one_record();
  witness.state(kafka::LogStartMoved{{"orders", 0}, BrokerId(1), Offset(1), Offset(1)})
      .state(kafka::LogTruncated{.partition = {"orders", 0}, .broker = BrokerId(3), .why = ""})
      .state(kafka::LogStartMoved{{"orders", 0}, BrokerId(3), Offset(1), Offset(1)})
      .state(kafka::IsrExpanded{.partition = {"orders", 0},
                                .leader = BrokerId(1),
                                .epoch = LeaderEpoch(0),
                                .isr = {BrokerId(1), BrokerId(3)},
                                .added = {BrokerId(3)},
                                .epoch_start = {},
                                .high_watermark = Offset(1),
                                .follower_end = Offset(1)});

  EXPECT_TRUE(witness.broken().empty()) << witness.told();
}

TEST(PromisesWhenMade, OnlyAnEmptyLogKeepsItsEndBeforeALeaderThatBeginsAnew) {
  const auto broken_after = [](const auto& last_of_second) {
    auto witness = one_record();
    witness.state(last_of_second)
        .state(kafka::LeaderElected{.partition = {"orders", 0},
                                    .leader = BrokerId(3),
                                    .epoch = LeaderEpoch(1),
                                    .unclean = true})
        .state(leads(3, 1, 0, 0))
        .state(kafka::IsrExpanded{.partition = {"orders", 0},
                                  .leader = BrokerId(3),
                                  .epoch = LeaderEpoch(1),
                                  .added = {BrokerId(2)},
                                  .high_watermark = Offset(1)});
    return witness.broken();
  };

  EXPECT_EQ(broken_after(kafka::LogStartMoved{{"orders", 0}, BrokerId(2), Offset(1), Offset(1)}),
            Clauses{});
  EXPECT_EQ(broken_after(appends(2, 1)), Clauses{"K-INV-16"});
}

// Its leader's log begins beyond the end of its own by then, and yet it is cut by its epochs first.
TEST(PromisesWhenMade, ACutLogEndsWhereItWasCut) {
  auto witness = one_record();
  witness.state(appends(1, 1, true))
      .state(appends(2, 1))
      .state(commits(1, 2, 2))
      .state(kafka::LogStartMoved{{"orders", 0}, BrokerId(1), Offset(2), Offset(2)})
      .state(kafka::LogTruncated{.partition = {"orders", 0},
                                 .broker = BrokerId(3),
                                 .epoch = LeaderEpoch(0),
                                 .to = Offset(0),
                                 .from = Offset(1),
                                 .why = ""});

  EXPECT_TRUE(witness.state(loads(3, 0)).broken().empty()) << witness.told();
}

TEST(PromisesWhenMade, NoHighWatermarkIsBeyondItsLog) {
  EXPECT_EQ(one_record().state(commits(1, 5, 1)).broken(), Clauses{"K-INV-8"});
}

// Broker 1 learns only now that broker 2 once had its last record, which that has lost since.
TEST(PromisesWhenMade, ADeposedLeaderCommitsNothingThatALaterOneHasLost) {
  const auto broken = [](bool lost_power) {
    auto witness = one_record();
    witness.state(appends(1, 1, true)).state(appends(2, 1)).state(leads(2, 1, 2, 1));
    if (lost_power) {
      witness.state(sim::NodeLostPower{.node = "broker-2"})
          .state(loads(2, 1))
          .state(leads(2, 2, 1, 1));
    }
    witness.state(commits(1, 2, 2)).state(appends(3, 0));
    return witness.state(leads(3, 3, 1, 1)).broken();
  };

  EXPECT_EQ(broken(true), Clauses{});
  EXPECT_EQ(broken(false), Clauses{"K-INV-4"});
}

TEST(RolesAndStarts, OnlyRise) {
  const auto follows = [](int epoch) {
    return kafka::BecameFollower{.partition = {"orders", 0},
                                 .broker = BrokerId(2),
                                 .leader = BrokerId(1),
                                 .epoch = LeaderEpoch(epoch),
                                 .log_end = {}};
  };
  const auto starts = [](int offset) {
    return kafka::LogStartMoved{{"orders", 0}, BrokerId(2), Offset(offset), Offset(9)};
  };
  const auto judged = [] { return Witness(roles_and_starts_never_go_back()); };

  EXPECT_TRUE(judged().state(follows(3)).state(follows(3)).end().broken().empty());
  EXPECT_EQ(judged().state(follows(3)).state(follows(2)).broken(), Clauses{"K-INV-13"});
  EXPECT_TRUE(judged().state(follows(3)).state(loads(2, 0)).state(follows(2)).broken().empty());
  EXPECT_TRUE(judged().state(starts(3)).state(starts(4)).broken().empty());
  EXPECT_EQ(judged().state(starts(3)).state(starts(2)).broken(), Clauses{"K-INV-9"});
  const kafka::LogTruncated all{
      .partition = {"orders", 0}, .broker = BrokerId(2), .to = Offset(1), .why = ""};
  EXPECT_TRUE(judged().state(starts(3)).state(all).state(starts(2)).broken().empty())
      << "it parted from its leader's below its own start";
}

TEST(PromisesHoldWhenMade, CountsWhatAReplicaHadThatWasMovedAway) {
  auto witness = one_record();
  witness.state(kafka::ReplicaDeleted{.broker = BrokerId(2), .partition = {"orders", 0}});

  EXPECT_EQ(witness.state(answers(1, 0)).broken(), Clauses{});
  witness.state(appends(1, 1, true)).state(commits(1, 2, 2));
  EXPECT_EQ(witness.state(answers(1, 1)).broken(), Clauses{"K-REP-26"});
}

TEST(PromisesHoldWhenMade, LetsALeaderThatMissedAnEpochCountOnALogThatWasCut) {  // K-REP-3
  const auto leads_again = [](bool has_heard) {
    auto witness = one_record();
    witness.state(appends(3, 0)).state(appends(1, 1, true)).state(appends(2, 1));
    witness.state(leads(3, 1, 1, 1));
    witness.state(kafka::LogTruncated{.partition = {"orders", 0},
                                      .broker = BrokerId(2),
                                      .epoch = LeaderEpoch(1),
                                      .to = Offset(1),
                                      .from = Offset(2)});
    if (has_heard)
      witness.state(kafka::BecameFollower{.partition = {"orders", 0}, .broker = BrokerId(1)});
    witness.state(leads(1, 2, 2, 1)).state(commits(1, 2, 2)).state(answers(1, 1));
    return witness;
  };

  EXPECT_EQ(leads_again(false).broken(), Clauses{});
  EXPECT_EQ(leads_again(false).excused(), Clauses{"K-REP-3"});
  EXPECT_EQ(leads_again(true).broken(), Clauses{"K-REP-26"});
}

TEST(PromisesHoldWhenMade, LetsALogThatWasEmptiedComeBackAtZero) {  // K-REP-35
  const auto after_a_cut_to = [](int offset) {
    auto witness = one_record();
    witness.state(appends(1, 1, true)).state(appends(2, 1)).state(commits(1, 2, 2));
    witness.state(kafka::LogStartMoved{
        .partition = {"orders", 0}, .broker = BrokerId(2), .log_start = Offset(1)});
    witness.state(kafka::LogTruncated{
        .partition = {"orders", 0}, .broker = BrokerId(2), .to = Offset(offset)});
    return witness.state(loads(2, 0)).broken();
  };

  EXPECT_EQ(after_a_cut_to(1), Clauses{});
  EXPECT_EQ(after_a_cut_to(2), Clauses{"K-INV-20"});
}

}  // namespace
}  // namespace logquake::scenario::testing::promises_when_made_test
