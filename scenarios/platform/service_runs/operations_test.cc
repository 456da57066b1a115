// Operations on a running cluster, and faults during its start.
#include <gtest/gtest.h>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::operations_test {
namespace {

using runs::has;
using runs::Played;

class ClusterOperation : public ::testing::TestWithParam<std::string> {
 protected:
  static Played play(std::string_view faults, std::string_view cluster = "",
                     std::string_view length = "120s") {
    return Played(format(R"(length = "{}"
topic = [{{ name = "orders", partitions = 4, replicas = 2 }}]
workload = [{{ type = "produce", topic = "orders", every = "200ms" }}, {{ type = "consume", topics = ["orders"] }}]
fault = [{}]
[cluster]
version = "{}"
properties = "offsets.topic.num.partitions=2\noffsets.topic.replication.factor=2"
{}
)",
                         length, faults, GetParam(), cluster),
                  {.is_checked = true});
  }

  static std::string invoke(std::string_view at, std::string_view action,
                            std::string_view argument = "") {
    return format(R"({{ at = "{}", invoke = {{ action = "{}", argument = "{}" }} }},)", at, action,
                  argument);
  }
};

TEST_P(ClusterOperation, ARollingRestartStopsOneBrokerAtATime) {
  const auto run = play(invoke("5s", "rolling-restart"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("operator.acted", "rolling-restart : done"), 1U);
  const auto exits = run.facts("node.exited");
  ASSERT_EQ(exits.size(), 3U);
  EXPECT_GT(exits[1].at - exits[0].at, 5s);
  EXPECT_GT(exits[2].at - exits[1].at, 5s);
}

TEST_P(ClusterOperation, OneThatDoesNotFinishLeavesNoVerdict) {
  const auto run = play(invoke("5s", "rolling-restart"), "", "8s");

  EXPECT_EQ(run.report.verdict, report::Verdict::unknown);
  EXPECT_EQ(run.count("operator.acted", "the workload ended while it waited"), 1U);
}

TEST_P(ClusterOperation, ASpareBrokerGetsPartitionsOnlyByAReassignment) {
  const auto added = invoke("5s", "add-broker", "broker-4");
  const auto idle = play(added, "spare_brokers = 1");
  const auto used = play(added + invoke("20s", "reassign-topic", "orders"), "spare_brokers = 1");

  EXPECT_EQ(idle.trouble() + used.trouble(), "");
  EXPECT_EQ(idle.count("operator.acted", "done"), 1U);
  EXPECT_EQ(idle.count("broker.batch-appended", "broker 4"), 0U);
  EXPECT_GT(used.count("broker.batch-appended", "broker 4"), 0U);
}

TEST_P(ClusterOperation, ARemovedBrokerStaysAwayAndKeepsItsReplicasUnlessItIsDrained) {
  const auto plain = play(invoke("10s", "remove-broker", "broker-3"));
  const auto drained = play(invoke("10s", "remove-broker", "broker-3 drain"));

  EXPECT_EQ(plain.trouble() + drained.trouble(), "");
  EXPECT_EQ(plain.count("broker.started", "broker 3"), 1U);
  EXPECT_EQ(plain.count("broker.replica-deleted"), 0U);
  EXPECT_GT(drained.count("broker.replica-deleted"), 0U);
  EXPECT_EQ(drained.count("operator.acted", "done"), 1U);
}

TEST_P(ClusterOperation, AProducerExitsAfterItsFlushOrItsTimeout) {
  const std::string frozen = R"({ at = "5s", pause = { node = "all broker", for = "3s" } },)";
  const auto exit_after = [&](std::string_view flush) {
    const auto run = play(frozen + invoke("6s", "stop-producer", format("producer-1 {}", flush)));
    EXPECT_EQ(run.trouble(), "");
    return run.facts("node.exited", "producer-1").at(0).sentence;
  };

  EXPECT_PRED2(has, exit_after(""), "without a flush");
  EXPECT_PRED2(has, exit_after("flush=1s"), "flush has timed out");
  EXPECT_PRED2(has, exit_after("flush=20s"), "has flushed");
}

TEST_P(ClusterOperation, TwoThatOverlapRunOneAfterTheOther) {
  const auto run =
      play(invoke("5s", "add-broker", "broker-4") + invoke("5s", "reassign-topic", "all") +
               invoke("5s", "remove-broker", "broker-4 drain"),
           "spare_brokers = 1");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("operator.acted", "done"), 3U);
  EXPECT_GT(run.count("broker.replica-deleted", "broker 4"), 0U);
}

TEST_P(ClusterOperation, IsAnAttackOnlyOnAnAdministeredCluster) {
  const auto done_in = [](const std::string& keys) {
    const auto text = format(R"(length = "400s"
faults.mix = "aimed"
topic = [{{ name = "orders" }}]
workload = [{{ type = "produce", topic = "orders", every = "1s" }}]
[cluster]
version = "{}"
spare_brokers = 1
properties = "default.replication.factor=3\nmin.insync.replicas=2"
{}
)",
                             GetParam(), keys);
    std::set<std::string> seen;
    for (const std::uint64_t seed : {1U, 2U}) {
      const Played run(text, {}, {}, seed);
      EXPECT_EQ(run.trouble(), "");
      for (const auto* name :
           {"rolling-restart", "reassign-topic", "add-broker", "remove-broker"}) {
        if (run.count("operator.acted", name) > 0) seen.insert(name);
      }
      if (run.count("node.exited", "producer-1") > 0) seen.insert("stop-producer");
    }
    return seen.size();
  };

  EXPECT_EQ(done_in("administered = true"), 5U);
  EXPECT_EQ(done_in(""), 0U);
}

TEST_P(ClusterOperation, AnUpgradeNeedsRealServersAndKnownNames) {
  const auto real = std::string("runtime = \"real\"\n");

  EXPECT_PRED2(has, play("", "upgrade_to = \"4.3.1\"").refusal, "runtime = \"real\"");
  EXPECT_PRED2(has, play("", real + "upgrade_to = \"3.6.0\"").refusal, "expected a Kafka release");
  EXPECT_PRED2(has, play("", real + "releases.broker-9 = \"4.3.1\"").refusal, "broker-9");
}

TEST_P(ClusterOperation, RefusesAWrongArgument) {
  EXPECT_PRED2(has, play(invoke("5s", "add-broker", "broker-4")).refusal, "cluster.spare_brokers");
  EXPECT_PRED2(has, play(invoke("5s", "remove-broker", "broker-3 now")).refusal, "no option");
  EXPECT_PRED2(has, play(invoke("5s", "stop-producer", "producer-1 flush=soon")).refusal,
               "duration");
}

TEST_P(ClusterOperation, AFaultDuringTheFirstBootComesBeforeAnyBrokerRegisters) {
  for (const auto* fault : {R"(isolate = { node = "all broker", for = "10s" })",
                            R"(isolate = { node = "all broker" })"}) {
    const auto run = play(format(R"({{ during = "first-boot", {} }})", fault), "", "10s");

    EXPECT_EQ(run.trouble(), "");
    EXPECT_LT(run.facts("fault.struck").at(0).at, Instant{} + 1ms);
    EXPECT_GT(run.facts("run.phase-began").at(0).at, Instant{} + 10s);
  }
}

INSTANTIATE_TEST_SUITE_P(Releases, ClusterOperation, ::testing::Values("3.7", "4.3"));

}  // namespace
}  // namespace logquake::scenario::operations_test
