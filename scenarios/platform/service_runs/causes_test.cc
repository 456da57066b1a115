// Harm that shows only in what an application processed, and the setting that caused it.
#include <gtest/gtest.h>

#include <string>

#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario::runs {
namespace {

std::string growing_topic(std::string_view processing) {
  return "length = \"20s\"\n" + one_broker +
         format(R"(
[[topic]]
name = "orders"
[[workload]]
type = "produce"
topic = "orders"
every = "50ms"
properties = "metadata.max.age.ms=1000"
[[workload]]
type = "consume"
group = "billing"
members = 3
topics = ["orders"]
processing = "{}"
per_record = true
properties = "max.poll.records=5\nmetadata.max.age.ms=1000"
[[fault]]
at = "10s"
invoke.action = "grow-topic"
invoke.argument = "orders partitions=3"
)",
                processing);
}

TEST(Reordering, IsFoundAcrossPartitions) {
  const auto behind = growing_topic("120ms");

  EXPECT_PRED2(has, headline_of(Played(behind)), "reordering");
  EXPECT_EQ(Played(behind, forbidding("reordering")).report.verdict, report::Verdict::violated);
}

TEST(Reordering, IsNotReportedForAConsumerThatKeepsUp) {
  EXPECT_EQ(Played(growing_topic("1ms"), forbidding("reordering")).trouble(), "");
}

TEST(Causes, NameExpiredTombstones) {
  const auto paused_sink = [](int retention_ms) {
    return "length = \"60s\"\ncluster.brokers = 1\n"
           "cluster.properties = \"offsets.topic.replication.factor=1\\n"
           "log.cleaner.backoff.ms=1000\"\n" +
           ten_items() + capture_of_items() +
           sink_of_items(
               "pk.mode=record_key\ndelete.enabled=true\n"
               "transforms.unwrap.drop.tombstones=false") +
           format(R"toml(
[[topic]]
name = "cdc.shop.items"
properties = "cleanup.policy=compact\nsegment.ms=3000\nmin.cleanable.dirty.ratio=0.01\ndelete.retention.ms={}"
[[workload]]
type = "sql"
database = "shop"
after = "10s"
every = "500ms"
statement = "replace into items values (50, {})"
[[workload]]
type = "commands"
after = "15s"
run = '''
curl -X PUT localhost:8083/connectors/sink/pause
sleep 35
curl -X PUT localhost:8083/connectors/sink/resume
'''
)toml",
                  retention_ms, "{n}") +
           sql_at("20s", "database-1: delete from shop.items where id = 1");
  };

  EXPECT_PRED2(has, headline_of(Played(paused_sink(3000))), "delete.retention.ms");
  EXPECT_EQ(Played(paused_sink(86400000), forbidding("divergence")).trouble(), "");
}

TEST(Causes, SayThatACompactedTopicNeedsKeys) {
  const Played run("length = \"2s\"\n" + one_broker +
                   "[[topic]]\nname = \"orders\"\nproperties = \"cleanup.policy=compact\"\n"
                   "[[workload]]\ntype = \"produce\"\ntopic = \"orders\"\nkeys = 0\n");

  EXPECT_PRED2(has, run.trouble(), "a compacted topic needs a key");
}

TEST(Causes, IncludeAReplayThatFollowsTheLastFault) {
  const Played run(R"(length = "200s"
cluster.properties = "offsets.retention.minutes=1\noffsets.retention.check.interval.ms=5000"
workload = [{ type = "produce", topic = "orders", count = 20 }, { type = "consume", topics = ["orders"] }]
fault = [{ at = "20s", process_crash.node = "consumer-1" }, { at = "190s", restart.node = "consumer-1" }]
)");

  EXPECT_PRED2(has, headline_of(run),
               "DUPLICATES: 20 acknowledged records "
               "(offsets.retention.minutes)");
}

TEST(Causes, ExplainAClientThatNeverGotToWork) {
  const auto trouble_of = [](const std::string& cluster, std::string_view type,
                             std::string_view properties) {
    const Played run("length = \"5s\"\n" + cluster + twenty_orders +
                     format("[[workload]]\ntype = \"{}\"\n{}\nproperties = \"{}\"\n", type,
                            type == "produce" ? "topic = \"orders\"" : "topics = [\"orders\"]",
                            properties));
    const bool is_dead = std::ranges::any_of(run.report.links, &report::LinkStatus::is_dead);
    EXPECT_EQ(run.report.verdict, is_dead ? report::Verdict::violated : report::Verdict::unknown);
    return run.trouble();
  };

  EXPECT_PRED2(has, trouble_of(one_broker, "produce", "transactional.id=shop"),
               "transaction.state.log.replication.factor");
  EXPECT_PRED2(has,
               trouble_of("[cluster]\n", "produce",
                          "transactional.id=shop\\ntransaction.timeout.ms=3600000"),
               "transaction.max.timeout.ms");
  EXPECT_PRED2(has, trouble_of(one_broker, "consume", "auto.offset.reset=none"),
               "consumer-1 exited");
}

TEST(Causes, IncludeWhatTheLastActionDoes) {
  const Played run(one_broker + ten_items() + capture_of_items() + sink_of_items() +
                   sql_at("12s", "database-1: truncate table shop.items"));

  EXPECT_PRED2(has, headline_of(run), "10 rows (TRUNCATE or DROP TABLE");
}

TEST(Causes, NameAutomaticAcknowledgements) {
  const Played run(R"(length = "5s"
rabbitmq = {}
queue = [{ name = "jobs" }]
workload = [{ type = "publish", routing_key = "jobs", every = "100ms" },
            { type = "receive", queue = "jobs", ack = "auto", processing = "300ms" }]
fault = [{ at = "3s", process_crash.node = "receiver-1" }]
)");

  EXPECT_PRED2(has, headline_of(run), "(auto_ack=true)");
}

TEST(DeclaredTopics, ExistBeforeAWorkerCouldCreateThem) {
  const Played run(one_broker + "[[topic]]\nname = \"connect-offsets\"\n" + ten_items() +
                   capture_of_items());

  EXPECT_PRED2(has, run.trouble(), "cleanup.policy");
}

TEST(MixedGroups, KeepTheirPartitionsWhenTheLastNewMemberLeaves) {
  const Played run(R"(length = "30s"
cluster.version = "4.3"
topic = [{ name = "orders", partitions = 3, replicas = 3 }]
workload = [
  { type = "produce", topic = "orders", every = "200ms" },
  { type = "consume", group = "billing", topics = ["orders"], members = 2 },
  { type = "consume", group = "billing", topics = ["orders"], stay = "15s", properties = "group.protocol=consumer" }]
)",
                   forbidding("duplicates"));

  EXPECT_EQ(run.trouble(), "");
}

TEST(StreamsApplications, AreNotBehindByWhatLatestSkips) {
  const Played run("length = \"70s\"\n" + one_broker + twenty_orders + R"(
[[workload]]
type = "produce"
topic = "orders"
after = "65s"
count = 1
[[topic]]
name = "counts"
[[streams]]
name = "counter"
topology = 'from "orders" | to "counts"'
properties = "auto.offset.reset=latest"
[[fault]]
at = "0s"
process_crash.node = "counter-1"
[[fault]]
at = "10s"
restart.node = "counter-1"
)");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(columns_to(run, "streams counter"), "21: 1 once, 20 lost (auto.offset.reset=latest)");
}

TEST(RareRuns, HaveACauseForEachHarm) {
  const auto trouble_of = [](const char* swarm, std::uint64_t seed) {
    return Played(swarm, {}, {}, seed).trouble();
  };

  EXPECT_EQ(trouble_of("exactly-once-sources-swarm", 53400321), "")
      << "sinks without a coordinator";
  EXPECT_EQ(trouble_of("exactly-once-sources-swarm", 53500224), "") << "a zombie's snapshot";
  EXPECT_EQ(trouble_of("groups-wide-swarm", 53400109), "") << "one batch from two leaders";
  EXPECT_EQ(trouble_of("groups-wide-swarm", 53400232), "") << "a retry across a topic's deletion";
  EXPECT_EQ(trouble_of("consumer-protocol-swarm", 53200225), "")
      << "a blocked group on a truncated log";
  EXPECT_EQ(trouble_of("exactly-once-sources-swarm", 53600656), "") << "an offset without its row";
  EXPECT_EQ(trouble_of("groups-wide-swarm", 53600776), "") << "a split batch with retries=0";
  EXPECT_EQ(trouble_of("transactions-swarm", 53400366), "") << "a broker that registers late";
  EXPECT_EQ(trouble_of("cdc-swarm", 53800326), "") << "a temporary file beside the shutdown marker";
  EXPECT_EQ(trouble_of("cdc-wide-swarm", 53800431), "") << "a leader that send() has fetched";
  EXPECT_EQ(trouble_of("exactly-once-sources-swarm", 53800127), "")
      << "a FAILED status that looks stale";
}

}  // namespace
}  // namespace logquake::scenario::runs
