// MySqlConnector after a failover. conformance/cdc/mysql-failover has the same cases on a real MySQL.
#include <gtest/gtest.h>

#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario::mysql_failover_test {
namespace {

using runs::has;
using runs::Played;

struct Failover {
  std::string_view gtid_mode = "ON";
  std::string_view snapshot_mode = "initial";
  std::string_view earlier_faults = "";
  std::string_view on_standby = "DO 1";  // after its promotion
};

/// The primary takes 20 rows and a new column, and dies. Then the standby takes one more row.
Played play(const Failover& failover) {
  const auto config = [&](std::string_view host) {
    return format(R"({{"connector.class": "io.debezium.connector.mysql.MySqlConnector", )"
                  R"("topic.prefix": "cdc", "database.hostname": "{}", "database.user": "cdc", )"
                  R"("database.password": "secret", "database.server.id": "5400", )"
                  R"("snapshot.mode": "{}", "table.include.list": "shop.items", )"
                  R"("schema.history.internal.kafka.bootstrap.servers": "kafka:9092", )"
                  R"("schema.history.internal.kafka.topic": "history"}})",
                  host, failover.snapshot_mode);
  };
  return Played(format(R"toml(length = "70s"
fault = [{1}
  {{ at = "10s", invoke = {{ action = "run-sql", argument = "database-1: ALTER TABLE shop.items ADD size INT" }} }},
  {{ at = "35s", process_crash.node = "database-1" }},
  {{ at = "36s", invoke = {{ action = "run-sql", argument = "standby: STOP SLAVE; RESET SLAVE ALL; {2}" }} }},
  {{ at = "50s", invoke = {{ action = "run-sql", argument = "standby: INSERT INTO shop.items (id, name) VALUES (100, 'late')" }} }}]
[cluster]
[connect]
[[database]]
name = "shop"
my_cnf = "log_bin = primary-bin\nbinlog_format = ROW\ngtid_mode = {0}"
sql = "CREATE TABLE items (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(30));"
[[replica]]
server = "standby"
my_cnf = "log_bin = a-replica-bin\nbinlog_format = ROW\ngtid_mode = {0}\nlog_replica_updates = ON"
[[connector]]
json = '''{{"name": "source", "config": {3}}}'''
[[workload]]
type = "sql"
database = "shop"
every = "1s"
count = 20
statement = "INSERT INTO items (name) VALUES ('n{{n}}')"
[[workload]]
type = "commands"
after = "40s"
run = '''
curl -X PUT -H "Content-Type: application/json" localhost:8083/connectors/source/config -d '{4}'
'''
)toml",
                       failover.gtid_mode, failover.earlier_faults, failover.on_standby,
                       config("database-1"), config("standby")));
}

std::string captured(const Played& run) { return runs::columns_to(run, "topic cdc.shop.items"); }

constexpr std::string_view stop_replication =
    R"({ at = "15s", invoke = { action = "run-sql", argument = "standby: STOP SLAVE" } },)";
constexpr std::string_view errant_row =
    R"toml({ at = "12s", invoke = { action = "run-sql", argument = "standby: INSERT INTO shop.items (id, name) VALUES (50, 'errant')" } },)toml";
constexpr std::string_view purge = "FLUSH BINARY LOGS; PURGE BINARY LOGS TO 'a-replica-bin.000002'";

TEST(MySqlFailover, ResumesFromTheGtidSet) {
  const auto run = play({});

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("connect.task-failed"), 0U);
  EXPECT_EQ(captured(run), "21: 21 once");
}

TEST(MySqlFailover, FailsWithoutGtids) {
  EXPECT_GT(play({.gtid_mode = "OFF"}).count("connect.task-failed"), 0U);
}

// The offset names the last transaction and counts its rows. The connector skips so many rows of the
// first transaction that it gets, which is the errant one.
TEST(MySqlFailover, TakesAnErrantTransactionForTheLastOneThatItHasRead) {
  const auto run = play({.earlier_faults = errant_row});

  EXPECT_EQ(run.count("connect.task-failed"), 0U);
  EXPECT_PRED2(has, captured(run), "22: 20 once, 1 duplicated, 1 lost");
}

TEST(MySqlFailover, FailsOnAStandbyThatLacksWhatTheConnectorHasRead) {
  EXPECT_GT(play({.earlier_faults = stop_replication}).count("connect.task-failed", "GTID set"),
            0U);
}

TEST(MySqlFailover, FailsIfTheLastTransactionThatItHasReadIsPurged) {
  EXPECT_GT(play({.on_standby = purge}).count("connect.task-failed", "purged"), 0U);
}

TEST(MySqlFailover, TakesANewSnapshotWhenNeeded) {
  for (const auto faults : {stop_replication, errant_row}) {
    const auto run = play({.snapshot_mode = "when_needed",
                           .earlier_faults = faults,
                           .on_standby = faults == errant_row ? purge : "DO 1"});

    EXPECT_EQ(run.count("connect.task-failed"), 0U);
    EXPECT_EQ(run.count("cdc.snapshot-taken"), 2U);
  }
}

}  // namespace
}  // namespace logquake::scenario::mysql_failover_test
