#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::testing::answers_in_time_test {
namespace {

using kafka::BrokerId;
using kafka::Offset;

// A witness hears one fact each millisecond.
constexpr AnswerTimes strict{
    .to_producers = 5ms, .in_peace = 20ms, .rebalances = 20ms, .settling = 0ms};

kafka::HighWatermarkAdvanced commits(int offset) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(1),
          .epoch = kafka::LeaderEpoch(0),
          .offset = Offset(offset),
          .log_end = Offset(offset)};
}

kafka::BatchAppended appends(int offset) {
  return {.partition = {"orders", 0},
          .broker = BrokerId(1),
          .as_leader = true,
          .epoch = {},
          .base_offset = Offset(offset),
          .last_offset = Offset(offset),
          .producer_id = {},
          .producer_epoch = {}};
}

kafka::ProduceAcknowledged answers(int offset) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(1),
          .epoch = {},
          .base_offset = Offset(offset),
          .last_offset = Offset(offset),
          .acks = -1};
}

kafka::BecameLeader leads(int broker) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(broker),
          .epoch = {},
          .isr = {BrokerId(1), BrokerId(2)},
          .epoch_start = {},
          .high_watermark = {}};
}

/// Broker 1 leads.
Witness begin() {
  Witness witness(answers_come_in_time(strict));
  witness.state(leads(1));
  return witness;
}

Witness& wait(Witness& witness, int milliseconds) {
  for (int i = 0; i < milliseconds; ++i) witness.state(sim::TaskHeld{"broker-9", "t", "s"});
  return witness;
}

const sim::FaultStruck weather{0, "break", "broker-2 loses its connections"};

TEST(AnswersInTime, CommitsMustBePromptAgainAfterHealing) {
  const auto slow_commit = [](bool heals_everything, int milliseconds_later) {
    Witness witness = begin();
    witness.state(weather).state(sim::FaultHealed{"healed", heals_everything});
    wait(witness, milliseconds_later).state(appends(0));
    return wait(witness, 30).state(commits(1)).state(answers(0)).end().broken();
  };

  EXPECT_EQ(slow_commit(true, 121'000), Clauses{"K-REP-26"});
  EXPECT_EQ(slow_commit(true, 119'000), Clauses{});
  EXPECT_EQ(slow_commit(false, 121'000), Clauses{});
}

TEST(AnswersInTime, WhatIsCommittedIsAnsweredSoon) {
  Witness soon = begin();
  soon.state(appends(0)).state(commits(1));
  EXPECT_TRUE(wait(soon, 3).state(answers(0)).end().broken().empty());

  Witness late = begin();
  late.state(weather).state(appends(0)).state(commits(1));
  EXPECT_EQ(wait(late, 8).state(answers(0)).end().broken(), Clauses{"K-REP-26"});
}

TEST(AnswersInTime, NobodyIsToldThatWhatIsCommittedTookTooLong) {
  Witness witness = begin();
  witness.state(weather).state(appends(0)).state(commits(1));
  wait(witness, 8)
      .state(kafka::ProduceRefused{.partition = {"orders", 0},
                                   .broker = BrokerId(1),
                                   .error = "REQUEST_TIMED_OUT",
                                   .appended = true,
                                   .last_offset = Offset(0)});

  EXPECT_EQ(witness.end().broken(), Clauses{"K-REP-26"});
}

// One request's partitions are answered together.
TEST(AnswersInTime, ARequestWaitsForThePartitionThatIsRefusedLast) {
  Witness witness = begin();
  witness.state(weather).state(appends(0)).state(commits(1));
  wait(witness, 8)
      .state(kafka::ProduceRefused{.partition = {"orders", 1},
                                   .broker = BrokerId(1),
                                   .error = "NOT_LEADER_OR_FOLLOWER",
                                   .appended = false,
                                   .last_offset = kafka::no_offset})
      .also(answers(0))
      .end();
  EXPECT_EQ(witness.broken(), Clauses{});
}

TEST(AnswersInTime, ADeposedLeaderCannotKnowWhatItsHeirCommits) {
  Witness witness = begin();
  witness.state(weather).state(appends(0)).state(leads(2));
  auto heir = commits(1);
  heir.leader = BrokerId(2);
  wait(witness.state(heir), 8)
      .state(kafka::ProduceRefused{.partition = {"orders", 0},
                                   .broker = BrokerId(1),
                                   .error = "REQUEST_TIMED_OUT",
                                   .appended = true,
                                   .last_offset = Offset(0)});

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

TEST(AnswersInTime, WhoWasPausedIsExcused) {
  Witness witness = begin();
  witness.state(weather).state(appends(0)).state(commits(1));
  wait(witness, 8).state(sim::NodeResumed{"node-1"}).state(answers(0));

  EXPECT_TRUE(witness.end().broken().empty());
}

TEST(AnswersInTime, InPeaceReplicationIsQuickToo) {
  Witness witness = begin();
  witness.state(appends(0));
  wait(witness, 30).state(commits(1)).state(answers(0));
  EXPECT_EQ(witness.end().broken(), Clauses{"K-REP-26"});

  Witness excused = begin();
  excused.state(weather).state(appends(0));
  wait(excused, 30).state(commits(1)).state(answers(0));
  EXPECT_TRUE(excused.end().broken().empty());
}

TEST(AnswersInTime, InPeaceNoRequestRunsOutOfTime) {
  Witness witness = begin();
  wait(witness.state(appends(0)), 30)
      .state(kafka::ProduceRefused{.partition = {"orders", 0},
                                   .broker = BrokerId(1),
                                   .error = "REQUEST_TIMED_OUT",
                                   .appended = true,
                                   .last_offset = Offset(0)});

  EXPECT_EQ(witness.end().broken(), Clauses{"K-REP-26"});
}

TEST(AnswersInTime, InPeaceAConsumerThatWaitsIsServed) {
  kafka::client::RecordDelivered delivered;
  delivered.partition = {"orders", 0};
  delivered.offset = Offset(0);
  Witness witness = begin();
  witness.state(appends(0)).state(commits(1));
  wait(witness, 30).state(delivered);

  EXPECT_EQ(witness.end().broken(), Clauses{"K-API-1e"});
}

kafka::GroupStateChanged group_is(const std::string& state) {
  return {.group = "readers", .coordinator = BrokerId(1), .to = state, .generation = {}};
}

TEST(AnswersInTime, InPeaceAGroupIsSoonStableAgain) {
  Witness slow = begin();
  slow.state(group_is("PreparingRebalance"));
  wait(slow, 30).state(group_is("Stable"));  // the first members wait for others
  EXPECT_TRUE(slow.broken().empty()) << slow.told();
  slow.state(group_is("PreparingRebalance"));
  wait(slow, 30).state(group_is("CompletingRebalance")).state(group_is("Stable"));
  EXPECT_EQ(slow.end().broken(), Clauses{"K-INV-67"});
}

TEST(AnswersInTime, AGroupMayWaitForASilentMember) {
  Witness witness = begin();
  witness.state(group_is("Stable")).state(group_is("PreparingRebalance"));
  wait(witness, 30)
      .state(kafka::GroupMemberRemoved{
          .group = "readers", .coordinator = BrokerId(1), .member = "m-1", .why = "fell silent"});

  EXPECT_TRUE(witness.state(group_is("Stable")).end().broken().empty()) << witness.told();
}

}  // namespace
}  // namespace logquake::scenario::testing::answers_in_time_test
