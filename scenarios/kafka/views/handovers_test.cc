#include "scenarios/kafka/views/handovers.h"

#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "scenarios/kafka/checkers/checkers.h"

namespace logquake::scenario::testing::handovers_test {
namespace {

namespace client = kafka::client;
using kafka::Generation;

const kafka::TopicPartition orders{"orders", 0};

client::PartitionsAssigned gets(const char* member, int generation) {
  return {"app", "readers", member, Generation(generation), {orders}};
}
client::PartitionsRevoked gives_up(const char* member, int generation, bool is_lost = false) {
  return {"app", "readers", member, Generation(generation), is_lost, {orders}};
}
kafka::GroupAssigned hands_to(const char* member, int generation) {
  return {"readers",
          kafka::BrokerId(1),
          Generation(generation),
          {{member, "app", {{"orders", 0}}}, {"a", "app", {}}}};
}

/// A member in its first generation, whose position is set by the second fact.
Witness reader() {
  Witness witness(groups_go_forward());
  witness.state(kafka::HighWatermarkAdvanced{.partition = {"orders", 0},
                                             .leader = kafka::BrokerId(1),
                                             .epoch = {},
                                             .offset = kafka::Offset(9)});
  witness.state(hands_to("a", 1)).state(gets("a", 1));
  return witness;
}

TEST(Handovers, APartitionGoesOnOnlyWhenItWasGivenUp) {  // K-ASG-7
  EXPECT_TRUE(reader().state(gives_up("a", 1)).state(hands_to("b", 2)).broken().empty());
  EXPECT_EQ(reader().state(hands_to("b", 2)).state(gives_up("a", 2)).broken(), Clauses{"K-INV-60"});
}

TEST(Handovers, NobodyReadsWhatItHasGivenUp) {  // K-CON-3
  client::RecordDelivered record;
  record.client = "app";
  record.group = "readers";
  record.partition = orders;
  auto member = reader();
  member.state(client::PositionSet{"app", "readers", orders, {}, "committed"});
  record.session = 4;  // the fourth fact
  EXPECT_TRUE(member.state(record).state(gives_up("a", 1)).broken().empty());
  EXPECT_EQ(member.state(record).broken(), Clauses{"K-INV-60"});

  auto again = reader();
  again.state(gives_up("a", 1)).state(gets("a", 2));
  again.state(client::PositionSet{"app", "readers", orders, {}, "committed"});
  record.session = 6;
  EXPECT_TRUE(again.state(record).broken().empty());
}

TEST(Handovers, WhoeverHasLostItsMembershipMayLearnThatLate) {
  EXPECT_TRUE(reader().state(hands_to("b", 2)).state(gives_up("a", 2, true)).broken().empty());
  EXPECT_TRUE(reader().state(hands_to("b", 2)).state(gives_up("a", 1)).broken().empty());
}

}  // namespace
}  // namespace logquake::scenario::testing::handovers_test
