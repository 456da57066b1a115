// Request faults against the simulated clients: what they hit, and the verdicts that follow.
#include <gtest/gtest.h>

#include <string>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::request_faults_test {
namespace {

using runs::has;
using runs::Played;

constexpr std::string_view hit = "broker.request-failed";

std::string cluster(std::string_view producer = "") {
  return format(R"(length = "8s"
[cluster]
brokers = 2
properties = '''
default.replication.factor=2
offsets.topic.replication.factor=2
offsets.topic.num.partitions=1
group.initial.rebalance.delay.ms=100
'''
[[topic]]
name = "orders"
[[topic]]
name = "quiet"
[[workload]]
type = "produce"
topic = "orders"
every = "200ms"
properties = '''
request.timeout.ms=1000
{}
'''
[[workload]]
type = "consume"
topics = ["orders", "quiet"]
[[expect]]
checker = "order-per-key"
[[expect]]
checker = "history"
)",
                producer);
}

std::string step(std::string_view argument, std::string_view at = "2s",
                 std::string_view action = "fail-requests") {
  return format("[[fault]]\nat = '{}'\ninvoke = {{ action = '{}', argument = '{}' }}\n", at, action,
                argument);
}

TEST(RequestFaults, HitTheNextRequestsInTheOrderGiven) {
  const Played run(
      cluster() + step("Produce error=NOT_ENOUGH_REPLICAS count=2") +
      step("Produce error=KAFKA_STORAGE_ERROR broker=leader-of:orders-0 client=prod*"));
  EXPECT_EQ(run.trouble(), "");
  const auto hits = run.facts(hit);
  ASSERT_EQ(hits.size(), 3U);
  EXPECT_TRUE(has(hits[1].sentence, "NOT_ENOUGH_REPLICAS"));
  EXPECT_TRUE(has(hits[2].sentence, "of producer-1 for orders-0 with KAFKA_STORAGE_ERROR"));
  EXPECT_EQ(run.count("client.batch-retried", "NOT_ENOUGH_REPLICAS"), 2U);
}

TEST(RequestFaults, EndWithTheirDurationOrWhenCleared) {
  const auto hits = [](const std::string& steps) { return Played(cluster() + steps).count(hit); };
  const auto all = step("Produce delay=1ms count=all", "2100ms");
  EXPECT_EQ(hits(step("Produce delay=1ms for=1s", "2100ms")), 5U);
  EXPECT_EQ(hits(all + step("Fetch", "3s", "clear-request-faults") +
                 step("", "4100ms", "clear-request-faults")),
            10U);
  const auto half = hits(step("Produce delay=1ms share=50%"));  // of 30
  EXPECT_GT(half, 5U);
  EXPECT_LT(half, 25U);
}

TEST(RequestFaults, SpareFollowersAndEndWithHealing) {
  for (const std::string effect : {"error=NOT_LEADER_OR_FOLLOWER", "delay=1h", "drop=response"}) {
    const Played run("settle = '10s'\n" + cluster() + step("Fetch count=all " + effect));
    EXPECT_EQ(run.trouble(), "") << effect;
    EXPECT_GT(run.count(hit), 0U);
    EXPECT_EQ(run.count(hit), run.count(hit, "of consumer-1"));
  }
}

TEST(RequestFaults, ReachAPartitionThatAnIncrementalFetchLeavesOut) {
  const Played run(cluster() + step("Fetch error=TOPIC_AUTHORIZATION_FAILED topic=quiet"));
  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("node.exited", "TOPIC_AUTHORIZATION_FAILED: Fetch from quiet-0"), 1U);
}

TEST(RequestFaults, MakeTheRunUnknownIfTheyNeverMatch) {
  for (const std::string filter : {"topic=quiet", "client=consumer-1"}) {
    const Played run(cluster() + step("Produce delay=1s " + filter));
    EXPECT_EQ(run.report.verdict, report::Verdict::unknown);
    EXPECT_TRUE(has(run.trouble(), "no Produce request matched it")) << run.trouble();
    EXPECT_EQ(Played(cluster() + step("Produce delay=1s optional=true " + filter)).trouble(), "");
  }
}

TEST(RequestFaults, CauseDuplicatesOnlyWithoutIdempotence) {
  for (const std::string effect :
       {"error=REQUEST_TIMED_OUT", "drop=response", "drop=connection", "delay=2s"}) {
    const auto fault = step("Produce " + effect);
    EXPECT_TRUE(Played(cluster("enable.idempotence=false") + fault).excuses("K-ANO-2")) << effect;
    EXPECT_EQ(Played(cluster() + fault + "[[expect]]\nforbid = 'duplicates'\n").trouble(), "");
    const Played buggy(cluster() + fault, {.defects = {"producer.renumber-after-lost-answer"}});
    EXPECT_TRUE(buggy.broken().contains("K-PRD-25")) << effect << ": " << buggy.trouble();
  }
}

TEST(RequestFaults, ExplainADuplicateAfterARejectedRetry) {
  const Played run(cluster() + step("Produce error=REQUEST_TIMED_OUT") +
                   step("Produce error=OUT_OF_ORDER_SEQUENCE_NUMBER"));
  EXPECT_EQ(run.trouble(), "");
  EXPECT_TRUE(run.excuses("K-PRD-25"));
  const Played unrelated(cluster() + step("Produce error=OUT_OF_ORDER_SEQUENCE_NUMBER") +
                             step("Produce error=REQUEST_TIMED_OUT", "5s"),
                         {.defects = {"producer.renumber-after-lost-answer"}});
  EXPECT_TRUE(unrelated.broken().contains("K-INV-40")) << unrelated.trouble();
}

TEST(RequestFaults, AreSurvivedByTheClients) {
  for (const auto* fault :
       {"Produce error=MESSAGE_TOO_LARGE", "Produce error=DUPLICATE_SEQUENCE_NUMBER",
        "Fetch error=OFFSET_OUT_OF_RANGE", "Fetch error=INVALID_FETCH_SESSION_EPOCH",
        "Heartbeat error=ILLEGAL_GENERATION", "OffsetCommit error=NOT_COORDINATOR"})
    EXPECT_EQ(Played(cluster() + step(fault)).trouble(), "") << fault;
}

}  // namespace
}  // namespace logquake::scenario::request_faults_test
