#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "harness/scenario/run_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::testing::sends_end_test {
namespace {

namespace client = kafka::client;

// A witness hears one fact each millisecond.
CheckerFactory strict() {
  ProduceWorkload application;
  application.config = {{"bootstrap.servers", "broker-1:9092"},
                        {"client.id", "shop"},
                        {"linger.ms", "0"},
                        {"request.timeout.ms", "5"},
                        {"delivery.timeout.ms", "5"}};
  return every_send_ends({application});
}

client::RecordSent sends(int send) {
  client::RecordSent sent;
  sent.client = "shop";
  sent.session = 1;
  sent.send = send;
  return sent;
}
client::RecordAcknowledged acknowledges(int send) {
  client::RecordAcknowledged done;
  done.client = "shop";
  done.session = 1;
  done.send = send;
  return done;
}

Witness& wait(Witness& witness, int milliseconds) {
  for (int i = 0; i < milliseconds; ++i) witness.state(sim::NodeResumed{"broker-9"});
  return witness;
}

TEST(SendsEnd, AStruckProducerIsCheckedAgainAfterHealing) {
  sim::FaultStruck pause;
  pause.fault = "pause";
  pause.nodes = {"node-1"};
  Witness witness(strict());
  witness.state(sends(1)).state(pause).state(PhaseBegan{"healing"}).state(sends(2));

  EXPECT_EQ(wait(witness, 2000).state(acknowledges(1)).broken(), Clauses{});
  EXPECT_EQ(witness.state(acknowledges(2)).broken(), Clauses{"K-PRD-13"});
}

TEST(SendsEnd, WhoHearsInTimeIsContent) {
  Witness witness(strict());
  witness.state(sends(1)).state(acknowledges(1));

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

TEST(SendsEnd, DeliveryTimeoutBoundsTheWait) {
  constexpr int longer_than_tolerated = 1010;
  Witness witness(strict());
  wait(witness.state(sends(1)), longer_than_tolerated).state(acknowledges(1));

  EXPECT_EQ(witness.end().broken(), Clauses{"K-PRD-13"});
}

TEST(SendsEnd, AClosedProducerTellsWhatBecameOfAll) {
  Witness witness(strict());
  witness.state(sends(1)).state(client::ProducerStarted{"shop", true});

  EXPECT_EQ(witness.end().broken(), Clauses{"K-PRD-13"});
}

TEST(SendsEnd, AtTheEndNobodyWaits) {
  Witness witness(strict());
  witness.state(sends(1)).state(sends(2)).state(acknowledges(2));

  EXPECT_EQ(witness.end().broken(), Clauses{"K-PRD-13"});
}

TEST(SendsEnd, WhoseMachineIsStruckIsExcused) {
  Witness witness(strict());
  witness.state(sends(1)).state(sim::FaultStruck{0, "process_crash", "", {"node-1"}});
  witness.state(client::ProducerStarted{"shop", true});

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

TEST(SendsEnd, WhereAllMachinesAreStruckEverybodyIsExcused) {
  Witness witness(strict());
  witness.state(sends(1)).state(sim::FaultStruck{0, "process_crash", "the process on * crashes"});
  witness.state(client::ProducerStarted{"shop", true});

  EXPECT_TRUE(witness.end().broken().empty()) << witness.told();
}

TEST(SendsEnd, OthersTroublesAreNoExcuse) {
  Witness witness(strict());
  witness.state(sends(1)).state(sim::FaultStruck{0, "process_crash", "", {"node-10"}});
  witness.state(sim::FaultStruck{1, "stall", "everything between * and * stalls"});
  witness.state(client::ProducerStarted{"shop", true});

  EXPECT_EQ(witness.end().broken(), Clauses{"K-PRD-13"});
}

}  // namespace
}  // namespace logquake::scenario::testing::sends_end_test
