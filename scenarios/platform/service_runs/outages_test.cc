// Failed sends, fatal client errors, stalls and nodes that never return are in the headline.
#include <gtest/gtest.h>

#include <string>

#include "reports/outcome.h"
#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario::runs {
namespace {

/// The run passes with this outage in its headline, and fails if outages are forbidden.
void expect_outage(const std::string& text, const Texts& parts) {
  const Played allowed("allow-dead-links = true\n" + text);

  EXPECT_EQ(allowed.trouble(), "");
  for (const auto& part : parts) EXPECT_PRED2(has, headline_of(allowed), part);
  EXPECT_EQ(Played(text, forbidding("outage")).report.verdict, report::Verdict::violated);
}

std::string two_replicas(int min_isr, std::string_view restart_at) {
  return format(R"(
length = "150s"
[cluster]
brokers = 2
separate_controllers = true
properties = "offsets.topic.replication.factor=2"
[[topic]]
name = "orders"
replicas = 2
properties = "min.insync.replicas={}"
[[workload]]
type = "produce"
topic = "orders"
every = "1s"
[[fault]]
at = "5s"
process_crash.node = "broker-1"
[[fault]]
at = "{}"
restart.node = "broker-1"
)",
                min_isr, restart_at);
}

TEST(Outages, CountTheWaitForATransactionsCommit) {
  const Played played(R"(length = "100s"
[cluster]
[[topic]]
name = "orders"
[[workload]]
type = "produce"
topic = "orders"
every = "1s"
properties = "transactional.id=shop\nmax.block.ms=200000\ntransaction.timeout.ms=200000"
[[fault]]
on = { fact = "client.transaction-ending" }
isolate = { node = "producer-1", for = "70s" }
[[expect]]
forbid = "outage"
)");

  EXPECT_PRED2(has, played.trouble(), "it waited for the injected faults to end");
}

std::string large_records(int limit) {
  return format(R"(length = "5s"
{}
[[topic]]
name = "orders"
properties = "max.message.bytes={}"
[[workload]]
type = "produce"
topic = "orders"
every = "400ms"
count = 10
values = ["small", "{}"]
)",
                one_broker, limit, std::string(300, 'x'));
}

std::string two_transactional_producers(std::string_view second_id) {
  std::string text = "length = \"12s\"\n[cluster]\n[[topic]]\nname = \"orders\"\n";
  for (const auto id : {std::string_view("shop"), second_id}) {
    text += format(
        "[[workload]]\ntype = \"produce\"\ntopic = \"orders\"\nevery = \"200ms\"\n"
        "properties = \"transactional.id={}\"\n",
        id);
  }
  return text;
}

std::string two_listeners(std::string_view instance_id) {
  return "length = \"10s\"\n" + one_broker + twenty_orders +
         format(
             "[[service]]\nname = \"mail\"\ninstances = 2\n[[service.listener]]\n"
             "topics = [\"orders\"]\ndo = \"work 1ms\"\nproperties = '''\n"
             "auto.offset.reset=earliest\ngroup.instance.id={}\n'''\n",
             instance_id);
}

TEST(Outages, CountFailedSendsAndNameTheMinimumOfReplicas) {
  expect_outage(two_replicas(2, "145s"), {"failed send", "1 stall", "(min.insync.replicas)"});
}

// The second table makes Connect fence the first task, which hangs on Kafka 3.7.0 (KAFKA-16047).
TEST(Outages, LeaveNoVerdictIfAStallHasNeitherCauseNorEnd) {
  const Played run(R"toml(
length  = "30s"
network = { latency_low = "1ms", latency_high = "2ms" }
cluster = { version = "3.7" }
connect = { properties = "exactly.once.source.support=enabled" }
database = [{ name = "shop", sql = "create table a(id int auto_increment primary key)" }]
[[connector]]
json = '''
name=source
connector.class=io.confluent.connect.jdbc.JdbcSourceConnector
connection.url=jdbc:mysql://localhost:3306/shop
connection.user=root
connection.password=test1357
mode=incrementing
topic.prefix=shop_
tasks.max=2
table.poll.interval.ms=2000
'''
[[workload]]
type      = "sql"
database  = "shop"
every     = "1s"
statement = "insert into a values ()"
[[workload]]
type      = "sql"
database  = "shop"
after     = "10s"
count     = 1
statement = "create table b(id int auto_increment primary key)"
)toml");

  EXPECT_EQ(run.report.verdict, report::Verdict::unknown);
  EXPECT_PRED2(has, run.trouble(), "no setting or fault explains it");
}

TEST(Outages, LeaveOutAFailover) {
  EXPECT_EQ(Played(two_replicas(1, "145s"), forbidding("outage")).trouble(), "");
  EXPECT_EQ(Played(two_replicas(2, "35s"), forbidding("outage")).trouble(), "");
}

TEST(Outages, CountRecordsThatAreTooLarge) {
  expect_outage(large_records(200), {"10 failed sends", "max.message.bytes"});
  EXPECT_EQ(Played(large_records(2000), forbidding("outage")).trouble(), "");
}

TEST(Outages, NameASharedTransactionalId) {
  expect_outage(two_transactional_producers("shop"), {"fatal client error", "transactional.id"});
}

TEST(Outages, LeaveOutProducersWithIdsOfTheirOwn) {
  EXPECT_EQ(Played(two_transactional_producers("till"), forbidding("outage")).trouble(), "");
}

TEST(Outages, NameASharedInstanceId) {
  expect_outage(two_listeners("mail"), {"fatal client error", "group.instance.id"});
  EXPECT_EQ(Played(two_listeners("mail-{instance}"), forbidding("outage")).trouble(), "");
}

std::string with_a_broker_down(std::string_view settings, std::string_view leader_of) {
  return format(R"(length = "100s"
cluster.properties = "default.replication.factor=3\noffsets.topic.num.partitions=1\n{}"
[[topic]]
name = "orders"
[[workload]]
type = "produce"
topic = "orders"
every = "1s"
[[workload]]
type = "consume"
topics = ["orders"]
[[fault]]
at = "10s"
process_crash.node = "leader-of:{}"
)",
                settings, leader_of);
}

TEST(Outages, NameASingleReplica) {
  expect_outage(with_a_broker_down("default.replication.factor=1", "orders-0"),
                {"(replication.factor=1"});
  expect_outage(with_a_broker_down("offsets.topic.replication.factor=1", "__consumer_offsets-0"),
                {"offsets.topic.replication.factor=1"});
  EXPECT_EQ(Played(with_a_broker_down("", "__consumer_offsets-0"), forbidding("outage")).trouble(),
            "");
}

TEST(Outages, NameTheTransactionTimeoutOfAListener) {
  expect_outage("length = \"5s\"\n[cluster]\n" + twenty_orders + R"(
[[topic]]
name = "mails"
[[service]]
name = "mail"
properties = "transactional.id=mail-\ntransaction.timeout.ms=5000"
[[service.listener]]
topics = ["orders"]
do = "send mails\nwork 20s"
properties = "auto.offset.reset=earliest"
)",
                {"transaction.timeout.ms"});
}

TEST(Outages, NameALostQuorum) {
  expect_outage(with_a_voter_gone(2), {"loss of the quorum"});
  EXPECT_FALSE(has(headline_of(Played(with_a_voter_gone(3))), "quorum"));
}

TEST(Outages, NameThePollInterval) { expect_outage(slow_consumer(), {"max.poll.interval.ms"}); }

TEST(Outages, NameTheTransactionTimeoutAndCallNothingLost) {
  expect_outage(slow_copier(), {"transaction.timeout.ms"});
  const Played followed(
      slow_copier() + "[[expect]]\nchecker = \"leads-to\"\nfrom = \"orders\"\nto = \"invoices\"\n");
  for (const auto& flow : followed.report.flows) EXPECT_EQ(flow.lost, 0) << flow.to;
}

std::string history_of_capture(std::string_view deleted_topic) {
  return "length = \"90s\"\n" + one_broker + ten_items() + capture_of_items() + sink_of_items() +
         format(R"(
[[topic]]
name = "spare"
[[fault]]
at = "70s"
invoke.action = "delete-topic"
invoke.argument = "{}"
[[fault]]
at = "75s"
process_crash.node = "connect-1"
[[fault]]
at = "77s"
restart.node = "crashed"
)",
                deleted_topic) +
         sql_at("85s", "database-1: insert into shop.items values (99, 7)");
}

TEST(Outages, NameADeletedSchemaHistory) {
  expect_outage(history_of_capture("history"), {"deletion of the schema history topic"});
}

TEST(Outages, LeaveOutTheDeletionOfAnotherTopic) {
  EXPECT_FALSE(has(headline_of(Played(history_of_capture("spare"))), "history"));
}

/// The only replica of the producer's partition never returns.
std::string with_its_replica_gone(std::string_view settle) {
  return format(R"(
length = "10s"
settle = "{}"
healing.gone = ["broker-2"]
[cluster]
separate_controllers = true
[[topic]]
name = "orders"
replicas = 1
partitions = 3
[[workload]]
type = "produce"
topic = "orders"
key = "{{n}}"
every = "100ms"
[[fault]]
at = "5s"
process_crash.node = "broker-2"
)",
                settle);
}

TEST(GoneNodes, KeepAProducerWaitingForItsDeliveryTimeoutWithoutAViolation) {
  const Played waiting(with_its_replica_gone("60s"));
  EXPECT_TRUE(waiting.report.violations.empty()) << waiting.trouble();
  EXPECT_EQ(Played(with_its_replica_gone("200s")).trouble(), "");
}

TEST(GoneNodes, DoNotExcuseAProducerThatWaitsBeyondItsDeliveryTimeout) {
  const Played stuck(with_its_replica_gone("200s"), {.defects = {"producer.never-sends"}});
  EXPECT_PRED2(has, stuck.trouble(), "producer");
}

TEST(GoneNodes, AreNotWaitedFor) {
  const Played run("length = \"5s\"\nhealing.gone = [\"producer-1\"]\n" + one_broker +
                   twenty_orders + "[[fault]]\nat = \"2s\"\nprocess_crash.node = \"producer-1\"\n");

  EXPECT_EQ(run.trouble(), "");
}

}  // namespace
}  // namespace logquake::scenario::runs
