#include <gtest/gtest.h>

#include <utility>
#include <vector>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::orders_fit_lives_test {
namespace {

using kafka::BrokerId;
using kafka::LeaderEpoch;
using testing::Clauses;
using testing::Witness;

kafka::LeaderElected elected(std::int32_t broker, std::int32_t epoch) {
  kafka::LeaderElected fact;
  fact.partition = {"t", 0};
  fact.leader = BrokerId(broker);
  fact.epoch = LeaderEpoch(epoch);
  return fact;
}
kafka::BecameLeader became(std::int32_t broker, std::int32_t epoch) {
  kafka::BecameLeader fact;
  fact.partition = {"t", 0};
  fact.leader = BrokerId(broker);
  fact.epoch = LeaderEpoch(epoch);
  return fact;
}
kafka::BrokerRegistered registered(std::int32_t broker) {
  kafka::BrokerRegistered fact;
  fact.broker = BrokerId(broker);
  return fact;
}

sim::NodeStarted started() { return {.node = "broker-1"}; }
kafka::ControllerElected controller(std::int32_t broker) {
  kafka::ControllerElected fact;
  fact.broker = BrokerId(broker);
  return fact;
}
kafka::LiveBrokersChanged alive(std::int32_t controller, std::vector<BrokerId> live) {
  kafka::LiveBrokersChanged fact;
  fact.controller = BrokerId(controller);
  fact.live = std::move(live);
  return fact;
}

TEST(OrdersFitLives, BreaksWhereANewLifeObeysAnOlderDecision) {
  Witness wrong(orders_fit_lives());
  wrong.state(started()).state(registered(1)).state(elected(1, 0));
  wrong.state(started()).state(registered(1));
  EXPECT_EQ(wrong.state(became(1, 0)).broken(), Clauses{"K-CTL-9"});
}

TEST(OrdersFitLives, PassesWhereANewControllerRepeatsTheDecision) {
  const std::vector<BrokerId> both{BrokerId(1), BrokerId(2)};
  Witness repeated(orders_fit_lives());
  repeated.state(started()).state(registered(1)).state(elected(1, 0)).state(controller(2));
  repeated.state(started()).state(registered(1)).state(alive(2, both));
  EXPECT_EQ(repeated.state(became(1, 0)).broken(), Clauses{});

  // The same controller would have decided anew.
  Witness old(orders_fit_lives());
  old.state(controller(2)).state(alive(2, both)).state(started()).state(elected(1, 0));
  old.state(started()).state(registered(1)).state(alive(2, both));
  EXPECT_EQ(old.state(became(1, 0)).broken(), Clauses{"K-CTL-9"});
}

TEST(OrdersFitLives, PassesWhereTheDecisionWasForThisLife) {
  Witness late(orders_fit_lives());
  late.state(started()).state(registered(1)).state(elected(1, 0)).state(elected(2, 1));
  EXPECT_EQ(late.state(became(1, 0)).broken(), Clauses{});

  // Its session has expired while it worked on the order.
  Witness slow(orders_fit_lives());
  slow.state(started()).state(registered(1)).state(elected(1, 0)).state(registered(1));
  EXPECT_EQ(slow.state(became(1, 0)).broken(), Clauses{});
}

TEST(OrdersFitLives, PassesWhereItRegistersAnewWhileAtWorkOnARepeatedDecision) {
  Witness witness(orders_fit_lives());
  witness.state(started()).state(registered(1)).state(elected(1, 0)).state(controller(2));
  witness.state(started()).state(registered(1)).state(alive(2, {BrokerId(1), BrokerId(2)}));

  EXPECT_EQ(witness.state(registered(1)).state(became(1, 0)).broken(), Clauses{});
}

TEST(OrdersFitLives, PassesWhereTheControllerSeesTheRegistrationBeforeTheBroker) {
  Witness witness(orders_fit_lives());
  witness.state(started()).state(registered(1)).state(elected(1, 0)).state(started());
  witness.state(zookeeper::ZnodeCreated{.path = "/brokers/ids/1"}).state(controller(2));
  witness.state(alive(2, {BrokerId(1), BrokerId(2)})).state(registered(1));

  EXPECT_EQ(witness.state(became(1, 0)).broken(), Clauses{});
}

TEST(OrdersFitLives, GoesByItsEpochWhereNoServerHasToldOfARegistration) {
  const auto broken_by = [](std::int64_t epoch) {
    Witness witness(orders_fit_lives());
    witness.state(started()).state(registered(1)).state(elected(1, 0)).state(started());
    witness.state(zookeeper::ZnodeCreated{.path = "/controller", .zxid = zookeeper::Zxid(20)});
    witness.state(controller(2)).state(alive(2, {BrokerId(1), BrokerId(2)}));
    witness.state(kafka::BrokerRegistered{BrokerId(1), kafka::BrokerEpoch(epoch)});
    return witness.state(became(1, 0)).broken();
  };

  EXPECT_EQ(broken_by(19), Clauses{});
  EXPECT_EQ(broken_by(21), Clauses{"K-CTL-9"}) << "the controller has found an earlier life";
}

TEST(OrdersFitLives, AllowsADeadLeaderOnlyWhileItsTopicIsMarkedForDeletion) {
  zookeeper::ZnodeCreated marked;
  zookeeper::ZnodeDeleted unmarked;
  marked.path = unmarked.path = "/admin/delete_topics/t";
  Witness witness(orders_fit_lives());

  witness.state(marked).state(elected(1, 1)).state(started()).state(registered(1));
  EXPECT_EQ(witness.state(became(1, 1)).broken(), Clauses{});

  witness.state(unmarked).state(elected(1, 2)).state(started()).state(registered(1));
  EXPECT_EQ(witness.state(became(1, 2)).broken(), Clauses{"K-CTL-9"});
}

}  // namespace
}  // namespace logquake::scenario::orders_fit_lives_test
