// Scenarios whose verdict depends on the Kafka release or the transaction protocol.
#include <gtest/gtest.h>

#include "models/broker/release.h"
#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::runs {
namespace {

TEST(KafkaReleases, TheLastReplicaStandingLosesDataOnlyWithoutEligibleLeaderReplicas) {
  const std::string scenario = "kraft-last-replica-standing";
  EXPECT_EQ(Played(scenario, {.sets = {"cluster.version=4.3"}}).trouble(), "");
  for (const char* set : {"cluster.version=3.7", "cluster.eligible_leader_replicas=false"})
    EXPECT_PRED2(has, Played(scenario, {.sets = {set}}).trouble(), "lost unsynced records");
}

TEST(KafkaReleases, OnlyANewClusterFrom41OnHasEligibleLeaderReplicas) {
  const auto trouble = [](const std::string& set) {
    return Played("kraft-last-replica-standing", {.sets = {"cluster.version=4.3", set}}).trouble();
  };

  for (const char* set : {"cluster.version=4.1", "cluster.version=4.4"})
    EXPECT_EQ(trouble(set), "");
  for (const char* set : {"cluster.version=3.9", "cluster.version=4.0", "cluster.upgraded=true"})
    EXPECT_PRED2(has, trouble(set), "lost unsynced records") << set;
}

TEST(KafkaReleases, EachOneCommitsTransactions) {
  for (const auto& version : kafka::release_names()) {
    const Played run(format(R"(length = "10s"
cluster.version = "{}"
topic = [{{ name = "t" }}]
workload = [{{ type = "produce", topic = "t", every = "100ms", properties = "transactional.id=x" }},
            {{ type = "consume", topics = ["t"], properties = "isolation.level=read_committed" }}]
)",
                            version));

    EXPECT_EQ(run.trouble(), "") << version;
    EXPECT_GT(run.count("client.record-delivered"), 50U) << version;
  }
}

TEST(KafkaReleases, ALateCommitEndsTheNextTransactionOnlyUnderProtocolV1) {
  EXPECT_PRED2(has, Played("transaction-late-commit").trouble(), "KAFKA-17754");
  const Played v2("transaction-late-commit", {.sets = {"cluster.transaction_version=2"}});
  EXPECT_EQ(v2.trouble(), "");
  EXPECT_FALSE(v2.excuses("N-K01"));
}

TEST(KafkaReleases, ProcessRolesChoosesKRaft) {
  const Played run(
      "length = \"1s\"\n[cluster]\nproperties = \"process.roles=broker,controller\"\n");
  EXPECT_EQ(run.refusal, "");
  EXPECT_GT(run.count("kraft.role-changed", "Leader"), 0U);
  EXPECT_EQ(run.count("zookeeper.znode-created"), 0U);
}

TEST(KafkaReleases, AControllerWithANewDiskDoesNotVoteUntilItIsAdded) {
  EXPECT_EQ(Played("kraft-replace-disks").trouble(), "");
  const Played manual("kraft-replace-disks",
                      {.sets = {"cluster.properties/controller.quorum.auto.join.enable=false",
                                "expect=[]", "settle=10s"}});
  EXPECT_PRED2(has, manual.trouble(), "not converged");
  EXPECT_LT(manual.facts("kraft.role-changed", "Leader").back().at, Instant{} + 20s);
}

TEST(KafkaReleases, KafkaTopicsPrintsTheElrOnlyOn43) {  // K-API-75
  const std::string scenario = R"(length = "20s"
cluster.version = "4.3"
topic = [{ name = "t", partitions = 1, replicas = 3, properties = "min.insync.replicas=3" }]
fault = [{ at = "1s", process_crash.node = "broker-3" }]
[[workload]]
type = "commands"
after = "18s"
run = "kafka-topics --bootstrap-server localhost:9092 --describe")";
  const std::string add =
      "workload.0.run=kafka-metadata-quorum --bootstrap-server localhost:9092 add-controller";

  EXPECT_EQ(Played(scenario).count("workload.command-ran", "Elr: 3"), 1U);
  EXPECT_EQ(
      Played(scenario, {.sets = {"cluster.version=3.7"}}).count("workload.command-ran", "Elr"), 0U);
  EXPECT_PRED2(has, Played(scenario, {.sets = {add}}).refusal, "add-controller is not modelled");
}

TEST(KafkaReleases, Kafka4RejectsZooKeeper) {
  EXPECT_PRED2(has, Played("[cluster]\nversion = \"4.3\"\nquorum = \"zookeeper\"\n").refusal,
               "ZooKeeper");
}

}  // namespace
}  // namespace logquake::scenario::runs
