// Each kind of flow, done carelessly: the ledger has the counts, and names the setting.
#include <gtest/gtest.h>

#include <string>

#include "reports/outcome.h"
#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario::runs {
namespace {

using report::Verdict;

std::string copied_items(std::string_view keys = "pk.mode=record_key", std::string_view more = "") {
  return one_broker + ten_items("ROW", more) + capture_of_items() + sink_of_items(keys);
}

std::string billing(std::string_view keys) {
  return format(
      "[[workload]]\ntype = \"consume\"\ngroup = \"billing\"\ntopics = [\"orders\"]\n{}\n", keys);
}

std::string mail_listener(std::string_view keys) {
  return format("[[service]]\nname = \"mail\"\n[[service.listener]]\ntopics = [\"orders\"]\n{}\n",
                keys);
}

std::string mail_queue(std::string_view queue, std::string_view receiver) {
  return format(R"(
[rabbitmq]
[[queue]]
name = "mails"
{}
[[workload]]
type = "publish"
routing_key = "mails"
count = 10
[[workload]]
type = "receive"
queue = "mails"
{}
)",
                queue, receiver);
}

TEST(Ledger, FindsNoHarmInASoundPipeline) {
  const Played run(copied_items() + twenty_orders + billing(""),
                   forbidding("loss,duplicates,reordering,divergence,outage"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(columns_to(run, "table copy.items"), "10: 10 once");
  EXPECT_EQ(columns_to(run, "group billing"), "20: 20 once");
  EXPECT_FALSE(report::has_passed_with_harm(run.report));
}

TEST(Ledger, CountsWhatAGroupSkipsByLatest) {
  const auto text =
      one_broker + twenty_orders + billing("properties = \"auto.offset.reset=latest\"");
  const Played allowed(text);

  EXPECT_EQ(columns_to(allowed, "group billing"), "20: 19 once, 1 lost (auto.offset.reset=latest)");
  EXPECT_TRUE(report::has_passed_with_harm(allowed.report));
  EXPECT_TRUE(has(Played(text, forbidding("loss")).trouble(), "auto.offset.reset=latest"));
}

TEST(Ledger, ForbidsAHarmOnlyInItsScope) {
  const auto text = on_kafka_3_7(copied_items()) + twenty_orders +
                    billing("properties = \"auto.offset.reset=latest\"");
  const auto verdict_of = [&text](std::string_view ban) {
    return Played(text, forbidding(ban)).report.verdict;
  };

  EXPECT_EQ(verdict_of("loss:group=billing"), Verdict::violated);
  EXPECT_EQ(verdict_of("loss:orders"), Verdict::violated);
  EXPECT_EQ(verdict_of("loss:table=copy.items"), Verdict::passed);
  EXPECT_EQ(verdict_of("duplicates:group=billing"), Verdict::passed);
  EXPECT_TRUE(has(Played(text, forbidding("loss:topic=ordres")).trouble(), "had nothing to check"));
  EXPECT_TRUE(has(Played(text, forbidding("loss:tpoic=orders")).refusal, "loss:topic=orders"));
}

TEST(Ledger, CountsWhatAGroupProcessesAgainAfterACrash) {
  const Played run(one_broker + twenty_orders +
                   billing("properties = \"session.timeout.ms=6000\"") +
                   "[[fault]]\nat = \"2s\"\nprocess_crash = { node = \"consumer-1\" }\n");

  EXPECT_EQ(columns_to(run, "group billing"),
            "20: 10 once, 10 duplicated (at-least-once offset commits)");
}

TEST(Ledger, CountsRowsThatOverwriteEachOther) {
  const auto text = copied_items("pk.mode=record_value\npk.fields=owner");

  EXPECT_EQ(columns_to(Played(text), "table copy.items"), "10: 1 once, 9 lost (pk.fields=owner)");
  EXPECT_EQ(Played(text, forbidding("loss")).report.verdict, Verdict::violated);
}

TEST(Ledger, CountsDeletedRowsThatStayInTheCopy) {
  const auto text =
      on_kafka_3_7(copied_items("pk.mode=record_key", "\"delete from items where id = {n} - 7\""));

  EXPECT_EQ(columns_to(Played(text), "table copy.items"),
            "10: 7 once, 3 stale (transforms.unwrap)");
  EXPECT_EQ(Played(text, forbidding("divergence")).report.verdict, Verdict::violated);
  EXPECT_EQ(Played(text, forbidding("loss")).trouble(), "");
}

TEST(Ledger, CountsChangesThatAReplicaDoesNotLog) {
  const Played run(
      one_broker + ten_items() +
      "[[replica]]\nserver = \"standby\"\nmy_cnf = \"log_bin=r\\nbinlog_format=ROW\"\n" +
      capture_of_items("database.hostname=standby") + sink_of_items());

  EXPECT_EQ(columns_to(run, "table copy.items"), "10: 0 once, 10 lost (log_slave_updates=OFF)");
}

TEST(Ledger, NamesTheFailureOfAConnectorThatNeverRan) {
  const Played run(one_broker + ten_items("STATEMENT") + capture_of_items() + sink_of_items() +
                   items_are_mirrored);

  EXPECT_EQ(run.report.verdict, Verdict::violated);
  EXPECT_TRUE(has(run.trouble(), "ROW binlog_format")) << run.trouble();
  EXPECT_EQ(flow_to(run, "table copy.items").pending, 10);
}

TEST(Ledger, DoesNotPassASourceThatCapturesNothing) {
  const Played run(one_broker + ten_items() +
                   capture_of_items("database.hostname=localhost\ntable.include.list=shop.itmes"));

  EXPECT_EQ(run.report.verdict, Verdict::unknown);
  EXPECT_TRUE(has(run.trouble(), "no table with table.include.list=shop.itmes")) << run.trouble();
}

TEST(Ledger, FollowsATableThroughAnOnlineSchemaChange) {
  const Played run(copied_items() + items_are_mirrored +
                       sql_at("3200ms",
                              "database-1: use shop; create table next like items; "
                              "insert into next select * from items; "
                              "rename table items to old, next to items"),
                   forbidding("loss"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(columns_to(run, "table copy.items"), "10: 10 once");
}

TEST(Ledger, CountsTheRowsThatAStoppedReplicaLacks) {
  const auto text =
      ten_items() + "[[replica]]\nserver = \"standby\"\n" + sql_at("1700ms", "standby: stop slave");

  EXPECT_EQ(columns_to(Played(text), "standby"), "10: 2 once, 8 lost (STOP SLAVE)");
  EXPECT_EQ(Played(text, forbidding("loss")).report.verdict, Verdict::violated);
  EXPECT_EQ(Played(text, forbidding("divergence")).report.verdict, Verdict::violated);
}

TEST(Ledger, WaitsForADelayedReplica) {
  const Played run(ten_items() + "[[replica]]\nserver = \"standby\"\ndelay = \"1h\"\n",
                   forbidding("loss"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(columns_to(run, "standby"), "10: 10 once");
}

TEST(Ledger, CountsRecordsThatStreamsDropsForANullKey) {
  for (const auto* source : {"from \"orders\" | group by key | count", "table \"orders\""}) {
    const Played run(one_broker + format(R"(
[[topic]]
name = "orders"
[[topic]]
name = "counts"
[[streams]]
name = "counter"
topology = '{} | to "counts"'
[[workload]]
type = "produce"
topic = "orders"
count = 20
keys = 0
)",
                                         source));

    EXPECT_EQ(columns_to(run, "streams counter"), "20: 0 once, 20 lost (a null key or value)")
        << source;
  }
}

TEST(Ledger, TellsSkippedRecordsFromStoredDeadLetters) {
  const std::string failing =
      "do = \"fail no\"\nattempts = 1\nproperties = \"auto.offset.reset=earliest\"\n";

  EXPECT_EQ(columns_to(Played(one_broker + twenty_orders + mail_listener(failing)), "service mail"),
            "20: 0 once, 20 lost (a listener without a dead letter topic)");
  const Played stored(one_broker + twenty_orders + mail_listener(failing + "dead_letters = true"),
                      forbidding("loss"));
  EXPECT_EQ(columns_to(stored, "service mail"), "20: 0 once, 20 removed (a dead letter topic)");
  EXPECT_TRUE(stored.report.violations.empty());
}

// The listener seeks back for each retry, and meanwhile the cleaner takes what it had fetched.
TEST(Ledger, DoesNotBlameAListenerForWhatIsCompactedDuringItsRetries) {
  const Played run(
      one_broker + twenty_orders +
          mail_listener("do = \"if {id} == 2: fail no\"\nattempts = 3\nback_off = \"5s\""),
      {.sets = {"workload.0.key=same", "cluster.properties/log.cleaner.backoff.ms=7000",
                "topic.0.properties=cleanup.policy=compact\nsegment.ms=500"}});

  EXPECT_EQ(run.trouble(), "");
  EXPECT_GT(flow_to(run, "service mail").removed, 0);
}

// It asks for its position while the partitions are being assigned.
TEST(Ledger, SeesAListenerWithDefaultSettingsBeginAtOnce) {
  const Played run(one_broker + twenty_orders + mail_listener("do = \"work 1ms\""),
                   forbidding("loss"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_LT(run.report.simulated, 20s);
}

TEST(Ledger, DoesNotPassAListenerThatNeverAcknowledges) {
  const Played run(one_broker + twenty_orders +
                   mail_listener("do = \"work 1ms\"\nack_mode = \"MANUAL\""));

  EXPECT_EQ(run.report.verdict, Verdict::unknown);
  EXPECT_TRUE(has(run.trouble(), "needs an `acknowledge` step")) << run.trouble();
}

TEST(Ledger, CountsDeadLettersThatNoQueueGets) {
  const std::string dead_letters = "dead_letter_exchange = \"amq.fanout\"\n";
  const std::string rejects = "rejects = \"1/1\"\nrequeue = false";
  const std::string bound =
      "[[queue]]\nname = \"dead\"\nbindings = [{ exchange = \"amq.fanout\" }]";

  EXPECT_TRUE(has(Played(mail_queue(dead_letters, rejects), forbidding("loss")).trouble(),
                  "10 of 10 confirmed messages"));
  EXPECT_EQ(Played(mail_queue(dead_letters + bound, rejects), forbidding("loss")).trouble(), "");
}

TEST(Ledger, CannotJudgeLossWhileMessagesArePending) {
  const Played run("allow-dead-links = true\n" + mail_queue("", "rejects = \"1/1\""),
                   forbidding("loss"));

  EXPECT_EQ(run.report.verdict, Verdict::unknown);
  EXPECT_EQ(flow_to(run, "its consumers").pending, 10);
}

TEST(Ledger, DoesNotPassALossThatNoSettingExplains) {
  const Played run(copied_items(), {.defects = {"jdbc-sink.drops-everything"}});

  EXPECT_NE(run.report.verdict, Verdict::passed);
  EXPECT_EQ(columns_to(run, "table copy.items"), "10: 0 once, 10 lost ()");
}

// K-GRP-15: it is the group's leader again, so it must watch the topic's partitions again.
TEST(Ledger, SeesARestartedStaticLeaderReadNewPartitions) {
  const Played run("length = \"40s\"\n" + one_broker + R"(administered = true
[[topic]]
name = "orders"
[[workload]]
type = "produce"
topic = "orders"
every = "500ms"
properties = "metadata.max.age.ms=2000"
[[fault]]
at = "5s"
process_crash = { node = "consumer-1" }
[[fault]]
at = "6s"
restart = { node = "consumer-1" }
[[fault]]
at = "15s"
invoke = { action = "grow-topic", argument = "orders partitions=3" }
)" + billing("properties = \"group.instance.id=one\\nmetadata.max.age.ms=2000\""),
                   forbidding("loss,outage"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_GT(run.count("client.record-delivered", "orders-2"), 0U);
}

TEST(CopiedRows, AreFollowedWhateverTheirKeysLookLike) {
  struct Key {
    const char* type;
    const char* value;
    const char* columns = "name";
  };
  constexpr auto keys = std::to_array<Key>(
      {{"VARCHAR(50)", "'Kim, {n}'"},
       {"VARCHAR(50)", "'김}=,name={n}'"},
       {"DATE", "'2024-03-0{n}'"},
       {"DECIMAL(6,2)", "{n}.5"},
       {"VARCHAR(50)",
        "LEFT('-x-x-x-x-x-x-x-x-x', 2 * {n}), LEFT('x-x-x-x-x-x-x-x-x-', 20 - 2 * {n})",
        "name,team"}});
  for (const auto& [type, value, columns] : keys) {
    const Played run(one_broker + format(R"toml(
[[database]]
name = "shop"
sql = "CREATE TABLE people (name {0}, team VARCHAR(50), PRIMARY KEY ({2}), at TIMESTAMP(3) NOT NULL DEFAULT NOW(3))"
[[database]]
name = "copy"
sql = "CREATE TABLE people (name {0}, team VARCHAR(50), PRIMARY KEY ({2}), at DATETIME(3))"
[connect]
[[connector]]
json = """
name=source
connector.class=JdbcSourceConnector
connection.url=jdbc:mysql://localhost:3306/shop?user=root&password=secret
table.whitelist=people
mode=timestamp
timestamp.column.name=at
timestamp.delay.interval.ms=1000
"""
[[connector]]
json = """
name=sink
connector.class=JdbcSinkConnector
connection.url=jdbc:mysql://localhost:3306/copy?user=root&password=secret
topics=people
insert.mode=upsert
pk.mode=record_value
pk.fields={2}
"""
[[workload]]
type = "sql"
database = "shop"
count = 9
statements = ["INSERT INTO people ({2}) VALUES ({1})"]
)toml",
                                         type, value, columns),
                     forbidding("loss"));

    ASSERT_EQ(run.trouble(), "") << value;
    EXPECT_EQ(run.report.flows.front().to, "table copy.people");
    EXPECT_EQ(run.report.flows.front().delivered, 9) << value;
  }
}

TEST(CopiedRows, WithUnsignedIdsAreComparedUnlessDebeziumWrapsThem) {
  const auto copy_of = [](const char* id) {
    const Played run(one_broker + format(R"toml(
[[database]]
name = "shop"
my_cnf = "log_bin\nbinlog_format=ROW"
sql = "CREATE TABLE people (id BIGINT UNSIGNED PRIMARY KEY, age INT)"
[[database]]
name = "copy"
[connect]
[[connector]]
json = """
name=source
connector.class=io.debezium.connector.mysql.MySqlConnector
database.hostname=localhost
database.user=root
database.password=secret
database.server.id=7
database.include.list=shop
topic.prefix=cdc
schema.history.internal.kafka.bootstrap.servers=localhost:9092
schema.history.internal.kafka.topic=history
"""
[[connector]]
json = """
name=sink
connector.class=io.debezium.connector.jdbc.JdbcSinkConnector
connection.url=jdbc:mysql://localhost:3306/copy
connection.username=root
connection.password=secret
topics=cdc.shop.people
schema.evolution=basic
insert.mode=upsert
primary.key.mode=record_key
"""
[[workload]]
type = "sql"
database = "shop"
count = 9
statements = ["INSERT INTO people VALUES ({}, 30)"]
)toml",
                                         id));
    EXPECT_EQ(run.trouble(), "") << id;
    return run.report.flows.at(0);
  };

  EXPECT_EQ(copy_of("{n}").delivered, 9);
  EXPECT_NE(copy_of("1000000000000000000{n}").not_checked, "");
}

}  // namespace
}  // namespace logquake::scenario::runs
