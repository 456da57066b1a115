// The excuses of databases, their replicas, Connect and its connectors.
#include <string_view>

#include "models/broker/facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"
#include "models/database/replication_facts.h"
#include "scenarios/excuse_tests/excuse_case.h"
#include "scenarios/platform/service_runs/pipelines_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::excuse_tests {
namespace {

using runs::sql_at;

const std::string replicated = runs::ten_items() + "[[replica]]\nserver = \"standby\"\n";

/// shop.items is mirrored by Debezium and a JDBC sink with these settings.
std::string mirrored(std::string_view sink, std::string_view statements = "") {
  return runs::one_broker + runs::ten_items("ROW", statements) + runs::capture_of_items() +
         runs::sink_of_items(sink) + runs::items_are_mirrored;
}

/// One value of that type travels through the JDBC connectors.
std::string polled(std::string_view type, std::string_view value, std::string_view copy = "",
                   std::string_view mode = "incrementing") {
  const std::string login = "connection.user=root\nconnection.password=secret";
  return "length = \"8s\"\n" + runs::one_broker +
         format(R"toml(
[[database]]
name = "shop"
sql = "create table items(id int auto_increment primary key, v {})"
[[database]]
name = "copy"
sql = "{}"
[connect]
[[connector]]
json = '''
name=source
connector.class=io.confluent.connect.jdbc.JdbcSourceConnector
connection.url=jdbc:mysql://localhost:3306/shop
{}
mode={}
poll.interval.ms=1000
'''
[[connector]]
json = '''
name=sink
connector.class=io.confluent.connect.jdbc.JdbcSinkConnector
connection.url=jdbc:mysql://localhost:3306/copy
{}
topics=items
auto.create=true
'''
[[workload]]
type = "sql"
database = "shop"
count = 5
every = "1s"
statement = "insert into items(v) values ({})"
[[expect]]
checker = "rows-converge"
from = "shop.items"
to = "copy.items"
)toml",
                type, copy, login, mode, login, value);
}

/// The copy seems to get a value that differs by more than the type can explain.
template <const char* value>
NearMiss arriving_as() {
  return with<database::RowInserted>([](auto& fact) {
    if (fact.table.starts_with("copy.")) fact.row.back().value = value;
  });
}
constexpr char other_number[] = "3.15";
constexpr char other_year[] = "2024-01-02";
constexpr char other_time[] = "00:00:07";
constexpr char other_moment[] = "2024-03-01 12:00:07.123";

/// The copy seems never to get its second row.
NearMiss without_second_row() {
  return {.relay = [](const sim::TraceEvent& event, const Listener& listener) {
    const auto* row = event.as<database::RowInserted>();
    if (row == nullptr || !row->table.starts_with("copy.") || row->row.front().value != "2")
      listener(event);
  }};
}

}  // namespace

std::vector<ExcuseCase> connect_cases() {
  using database::RowInserted;
  const std::string inputs = "../platform/testdata/inputs/";
  const std::string by_key = "pk.mode=record_key";
  const auto stopped_otherwise =
      with<database::ReplicaFailed>([](auto& fact) { fact.number = 1594; });
  const auto stream_is_whole = with<connect::QueryStarted>([](auto& fact) {
    fact.reached = -1;
    fact.reached_timestamp.clear();
  });
  const auto no_fault = without<sim::FaultStruck, sim::Buggified>();
  const auto filtered_by = [](const std::string& connector) {
    return CoveredRun{
        polled("int", "1"),
        1,
        {connector + "transforms=drop",
         connector + "transforms.drop.type=org.apache.kafka.connect.transforms.Filter"}};
  };
  const auto unlogged =
      mirrored(by_key) +
      sql_at("3s", "database-1: set sql_log_bin=0; insert into shop.items values (99, 1)");
  const auto nulled = mirrored(by_key, "\"update items set owner = null where id = {n} - 7\"");
  return {
      {"database.unsynced-commit", {"tables-cdc-unsynced-log"}, without<sim::NodeLostPower>()},
      {"database.vanished-client",
       {"pipeline-swarm", 810805},
       run_with({}, "jdbc-sink.drops-everything")},
      {"replica.purged-binary-log",
       {replicated + sql_at("2s", "standby: stop slave") +
        sql_at("4s", "database-1: flush logs; purge binary logs to 'bin.000002'") +
        sql_at("5s", "standby: start slave")},
       stopped_otherwise},
      {"replica.reset-binary-log",
       {replicated + sql_at("3s", "database-1: reset master")},
       without<database::LogOpened>()},
      {"replica.late-log-request",
       {"replicas-swarm", 84038954},
       without<database::LogRequestedLate>()},
      {"replica.lock-wait",
       {"length = \"200s\"\n" + replicated +
            "my_cnf = \"innodb_lock_wait_timeout=1\\nslave_transaction_retries=1\"\n"
            "[[workload]]\ntype = \"sql\"\ndatabase = \"shop\"\nserver = \"standby\"\ncount = 1\n"
            "after = \"2s\"\nthink = \"30s\"\n"
            "statements = [\"begin\", \"insert into items values (1, 0)\", \"rollback\"]\n",
        1,
        {"workload.0.after=35s"}},
       stopped_otherwise},
      {"replica.edited",
       {inputs + "replica-that-is-written-to"},
       without<database::ReplicaWritten>()},
      {"replica.earlier-data",
       {replicated +
            sql_at("2s",
                   "standby: stop slave; reset slave all; insert into shop.items values (99, 1)") +
            sql_at("3s",
                   "standby: change master to master_host='database-1', master_user='root', "
                   "master_password='secret', master_use_gtid=slave_pos; start slave"),
        1,
        {"workload.0.password=secret"}},
       with<database::ReplicaSteered>([](auto& fact) { fact.primary = "database-1"; })},
      {"replica.semi-sync-timeout",
       {"replicas-swarm", 700262},
       with<database::CommitReleased>([](auto& fact) { fact.acknowledged = true; })},
      {"replica.lagging-failover",
       {"tables-lagging-replica"},
       with<database::ReplicaSummed>([](auto& fact) { fact.tables.clear(); })},

      {"connect.failed-task", {"defects/poison-record"}, unknown(no_fault)},
      {"connect.lost-task-configs",
       {races + "lost-task-configs", 8},
       unknown(with<connect::TasksCommitted>([](auto& fact) { fact.inconsistent = true; }))},
      {"connect.source-filter", filtered_by("connector.0.json/"),
       found_by("rows-converge", without<connect::SourceRecordSkipped>())},
      {"connect.sink-filter", filtered_by("connector.1.json/"),
       found_by("rows-converge", without<connect::SinkRecordSkipped>())},
      {"connect.tolerated-error",
       {"tables-dead-letters",
        1,
        {"connector.1.json/errors.deadletterqueue.topic.name=",
         "connector.1.json/value.converter=org.apache.kafka.connect.json.JsonConverter",
         "connector.0.json/value.converter=org.apache.kafka.connect.storage.StringConverter"}},
       without<connect::SinkRecordSkipped>()},
      {"connect.dead-letter", {"tables-dead-letters"}, without<connect::SinkRecordSkipped>()},
      {"connect.tolerated-send", {"tables-oversize-row"}, without<connect::SourceRecordSkipped>()},
      {"connect.at-least-once",
       {mirrored("pk.mode=none") + "[[fault]]\nat = \"5s\"\nprocess_crash.node = \"connect-1\"\n",
        1,
        {"connector.1.json/insert.mode=insert"}},
       committed_at_once()},
      {"connect.stale-offset-read",
       {"defects/reconnect-in-transaction"},
       found_by("sources-write-once", without<connect::CaptureInterrupted>())},
      {"connect.default-for-null",
       {nulled, 1, {"database.0.sql=create table items(id int primary key, owner int default 5)"}},
       {.sets = {"database.0.sql=create table items(id int primary key, owner int default 5)"},
        .runs_again = true,
        .scenario =
            nulled + sql_at("20s", "dwh: update copy.items set owner = 6 where owner = 5")}},

      {"jdbc.update-only",
       {mirrored(by_key),
        1,
        {"connector.1.json/insert.mode=update",
         "database.1.sql=create table items(id int primary key, owner int); insert into items "
         "values (1, 0)"}},
       judged_as({"connector.1.json/insert.mode=upsert"})},
      {"jdbc.other-unique-key",
       {"tables-other-unique-key", 1, {}, true},
       with<database::RowUpdated>([](auto& fact) { fact.row.back().value = "nowhere"; })},
      {"jdbc.row-per-update",
       {mirrored("pk.mode=none", "\"update items set owner = 8 where id = {n}\""),
        1,
        {"connector.1.json/insert.mode=insert"}},
       without<database::RowUpdated>()},
      {"jdbc.bulk-mode",
       {polled("int", "1", "", "bulk")},
       with<connect::QueryStarted>([](auto& fact) { fact.mode = "incrementing"; })},
      {"jdbc.unseen-update",
       {"incrementing-misses-updates"},
       with<connect::QueryStarted>([](auto& fact) { fact.mode = "bulk"; })},
      {"jdbc.unseen-delete", {"incrementing-misses-updates"}, without_second_row()},
      {"jdbc.late-id", {inputs + "commit-comes-late"}, with<connect::QueryStarted>([](auto& fact) {
         fact.mode = "bulk";
       })},
      {"jdbc.late-timestamp", {"tables-late-commit-on-a-replica"}, stream_is_whole},
      {"jdbc.floating-point",
       {polled("decimal(30,20)", "3.14159265358979323846", "create table items(id int, v double)")},
       arriving_as<other_number>()},
      {"jdbc.year-as-date", {polled("year", "2024")}, arriving_as<other_year>()},
      {"jdbc.odd-time", {polled("time", "'24:00:00'")}, arriving_as<other_time>()},
      {"jdbc.rounded-time",
       {polled("datetime(6)", "'2024-03-01 12:00:00.123456'")},
       arriving_as<other_moment>()},
      {"jdbc.no-socket-timeout",
       {races + "no-socket-timeout", 25},
       run_with({}, "jdbc-source.reads-nothing")},

      {"cdc.lost-position",
       {"tables-cdc-reset-log"},
       without<database::LogOpened, database::LogRequested>()},
      {"cdc.lost-schema-history",
       {mirrored(by_key) +
            "[[fault]]\nat = \"4s\"\npower_loss = { node = \"connect-1\", fate = \"lost\" }\n",
        1,
        {"connect.properties=offset.flush.interval.ms=500", "connect.restarts_failed=false",
         "connector.0.json/"
         "schema.history.internal=io.debezium.storage.file.history.FileSchemaHistory",
         "connector.0.json/schema.history.internal.file.filename=/tmp/history.dat"}},
       found_by("table-is-mirrored", no_fault)},
      {"cdc.unlogged-change", {unlogged}, without<database::ChangeUnlogged>()},
      {"cdc.no-row-events", {unlogged}, without<database::ChangeUnlogged>()},
      {"cdc.half-a-change",
       {races + "half-a-change"},
       {.defect = "cdc.skip-rest-of-transaction",
        .runs_again = true,
        .scenario = "defects/long-transaction",
        .checker = "liveness"}},
      {"cdc.snapshot-overlap",
       {"tables-cdc-snapshot-overlap"},
       without<connect::SnapshotTaken, sim::FaultStruck, database::RowUpdated>()},
      {"cdc.between-snapshots", {"tables-cdc-two-snapshots"}, without<connect::SnapshotTaken>()},
      {"cdc.zombie-source",
       {"cdc-swarm", 810245, {"strategy=random:89us"}},
       with<database::RowUpdated>([](auto& fact) {
         if (fact.table.starts_with("copy.")) fact.before.back().value = "0";
       })},
      {"cdc.dropped-delete",
       {runs::on_kafka_3_7(mirrored(by_key, "\"delete from items where id = {n} - 7\""))},
       judged_as({"connector.1.json/delete.enabled=true",
                  "connector.1.json/transforms.unwrap.drop.tombstones=false"})},
  };
}

}  // namespace logquake::scenario::excuse_tests
