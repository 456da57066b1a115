#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"

namespace logquake::scenario::testing::groups_go_forward_test {
namespace {

namespace client = kafka::client;
using kafka::BrokerId;
using kafka::Offset;

const kafka::TopicPartition orders{"orders", 0};

client::PositionSet begins(int offset) {
  return {"app", "readers", orders, Offset(offset), "committed"};
}

client::RecordDelivered reads(int offset) {
  client::RecordDelivered fact;
  fact.client = "app";
  fact.group = "readers";
  fact.partition = orders;
  fact.offset = Offset(offset);
  return fact;
}

client::OffsetCommitted commits(int offset) {
  client::OffsetCommitted fact;
  fact.client = "app";
  fact.group = "readers";
  fact.partition = orders;
  fact.offset = Offset(offset);
  return fact;
}

kafka::HighWatermarkAdvanced committed_up_to(int offset) {
  return {.partition = {"orders", 0},
          .leader = BrokerId(1),
          .epoch = kafka::LeaderEpoch(0),
          .offset = Offset(offset),
          .log_end = Offset(offset)};
}

kafka::GroupAssigned hands_out(int generation, std::vector<kafka::AssignedShare> shares) {
  return {"readers", BrokerId(1), kafka::Generation(generation), std::move(shares)};
}

Witness reader() {
  Witness witness(groups_go_forward());
  witness.state(committed_up_to(9)).state(begins(3)).state(reads(3));
  return witness;
}

TEST(GroupsGoForward, AMemberCommitsWhatItWasGiven) {
  EXPECT_TRUE(reader().state(commits(3)).state(commits(4)).end().broken().empty());
  EXPECT_EQ(reader().state(commits(5)).broken(), Clauses{"K-INV-65"});
}

// As the sinks of one Connect worker that read the same topic.
TEST(GroupsGoForward, ConsumersOfOneMachineAreToldApart) {
  const auto other = [](auto fact) {
    fact.client = "other";
    fact.group = "others";
    return fact;
  };
  auto witness = reader();
  witness.state(reads(4)).state(other(begins(1))).state(other(reads(1)));

  EXPECT_TRUE(witness.state(commits(5)).state(other(commits(2))).broken().empty());
  EXPECT_EQ(witness.state(other(commits(3))).broken(), Clauses{"K-INV-65"});
}

TEST(GroupsGoForward, WhatWasGivenBeforeTheLogWasCutMayBeCommitted) {
  auto back = begins(0);
  back.why = "truncation";
  EXPECT_TRUE(reader().state(back).state(commits(4)).end().broken().empty());
  EXPECT_EQ(reader().state(back).state(commits(5)).broken(), Clauses{"K-INV-65"});
}

TEST(GroupsGoForward, WhatWasGivenBeforeTheLogWasCutIsNotCommittedAnew) {
  auto back = begins(0);
  back.why = "truncation";
  auto late = reader();
  late.state(back).state(reads(0)).state(commits(4)).state(commits(1));
  EXPECT_TRUE(late.end().broken().empty());
  auto anew = reader();
  anew.state(back).state(reads(0)).state(commits(1)).state(commits(4));
  EXPECT_EQ(anew.broken(), Clauses{"K-INV-65"});
}

TEST(GroupsGoForward, ACommitFromBeforeTheCutMayComeWhenItIsAsFarAgain) {
  auto back = begins(0);
  back.why = "earliest";
  auto witness = reader();
  witness.state(back).state(reads(4)).state(commits(4));

  EXPECT_EQ(witness.state(commits(0)).broken(), Clauses{});
  EXPECT_EQ(witness.state(commits(4)).state(commits(0)).broken(), Clauses{"K-INV-63"});
}

TEST(GroupsGoForward, ACommitIsNeverTakenBack) {
  EXPECT_EQ(reader().state(commits(4)).state(commits(3)).broken(), Clauses{"K-INV-63"});
  EXPECT_TRUE(reader().state(commits(4)).state(begins(2)).state(commits(2)).broken().empty());
}

TEST(GroupsGoForward, NobodyReadsWhatIsNotCommitted) {
  EXPECT_EQ(reader().state(reads(9)).broken(), Clauses{"K-INV-70"});
}

TEST(GroupsGoForward, GenerationsRiseUnderOneCoordinator) {
  EXPECT_TRUE(reader().state(hands_out(1, {})).state(hands_out(2, {})).broken().empty());
  EXPECT_EQ(reader().state(hands_out(2, {})).state(hands_out(2, {})).broken(), Clauses{"K-INV-61"});
  EXPECT_TRUE(
      reader()
          .state(hands_out(2, {}))
          .state(kafka::GroupsLoaded{
              .coordinator = BrokerId(1), .partition = {"__consumer_offsets", 1}, .epoch = {}})
          .state(hands_out(2, {}))
          .broken()
          .empty());
}

TEST(GroupsGoForward, AForgottenGroupBeginsAnew) {
  Witness witness = reader();
  witness.state(hands_out(2, {}))
      .state(kafka::GroupStateChanged{
          .group = "readers", .coordinator = BrokerId(1), .to = "Dead", .generation = {}});

  EXPECT_TRUE(witness.state(hands_out(1, {})).broken().empty()) << witness.told();
}

TEST(GroupsGoForward, APartitionHasOneOwner) {
  EXPECT_EQ(reader()
                .state(hands_out(1, {{"a", "app", {{"orders", 0}}}, {"b", "app", {{"orders", 0}}}}))
                .broken(),
            Clauses{"K-INV-60"});
}

}  // namespace
}  // namespace logquake::scenario::testing::groups_go_forward_test
