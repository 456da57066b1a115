// The releases of Kafka and Debezium in a scenario that states none.
#include <gtest/gtest.h>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::default_platform_test {
namespace {

using runs::Played;

bool runs_zookeeper(const std::string& keys) {
  const Played run("length = \"1s\"\n" + keys + "\n");
  EXPECT_EQ(run.refusal, "") << keys;
  const bool has_znodes = run.count("zookeeper.znode-created") > 0;
  EXPECT_NE(has_znodes, run.count("kraft.role-changed") > 0) << keys;
  return has_znodes;
}

TEST(DefaultPlatform, IsKafka4WithKRaft) {
  EXPECT_FALSE(runs_zookeeper("[cluster]"));
  EXPECT_FALSE(runs_zookeeper("cluster.transaction_version = 2"));
  EXPECT_FALSE(
      runs_zookeeper("about = \"zookeeper\"\ntopic = [{ name = \"zookeeper\" }]\n[cluster]"));
}

TEST(DefaultPlatform, HasZooKeeperIfTheScenarioNamesIt) {
  for (const auto* keys :
       {"cluster.zookeeper = 1", "cluster.zoo_cfg = \"tickTime=2000\"", "cluster.version = \"3.7\"",
        "cluster.quorum = \"zookeeper\"", "cluster.properties = \"zookeeper.connect=zk:2181\"",
        "fault = [{ at = \"0s\", restart.node = \"zookeeper-1\" }]\n[cluster]",
        "fault = [{ at = \"0s\", restart.node = \"all zookeeper\" }]\n[cluster]",
        R"(fault = [{ at = "0s", invoke = { action = "expire-session", argument = "broker-1" } }]
[cluster])",
        "defaults = \"0.6\"\n[cluster]"})
    EXPECT_TRUE(runs_zookeeper(keys)) << keys;
}

TEST(DefaultPlatform, StaysWhenTheFaultThatNamedZooKeeperIsRemoved) {
  Catalog catalog;
  catalog.add(kafka_kit());
  Problems problems("test.toml");
  const auto read = [&](Value document) {
    return read_scenario(std::move(document), "test.toml", catalog, {}, problems).value().document;
  };
  auto shrunk =
      read(parse_document("fault = [{ at = \"0s\", restart.node = \"zookeeper-1\" }]\n[cluster]",
                          problems)
               .value());

  shrunk.remove("fault");

  EXPECT_EQ(read(shrunk).find("cluster")->find("version")->text(), "3.7");
}

/// Before Debezium 3.2, ExtractNewRecordState drops a delete by default.
std::size_t records_of_an_insert_and_a_delete(std::string_view cluster, std::string_view setting) {
  const Played run(format(R"toml(length = "20s"
connect = {{}}
cluster = {{ {} }}
fault = [{{ at = "5s", invoke = {{ action = "run-sql", argument = "database-1: INSERT INTO shop.t VALUES (1); DELETE FROM shop.t" }} }}]
database = [{{ name = "shop", my_cnf = "log_bin\nbinlog_format=ROW", sql = "CREATE TABLE t (id INT PRIMARY KEY)" }}]
[[connector]]
json = '''
name=source
connector.class=io.debezium.connector.mariadb.MariaDbConnector
database.hostname=database-1
database.user=root
database.password=test1357
database.server.id=7
topic.prefix=cdc
schema.history.internal.kafka.bootstrap.servers=broker-1:9092
schema.history.internal.kafka.topic=history
transforms=unwrap
transforms.unwrap.type=io.debezium.transforms.ExtractNewRecordState
{}
'''
)toml",
                          cluster, setting));
  EXPECT_EQ(run.refusal, "");
  return run.count("connect.record-produced", "cdc.shop.t");
}

TEST(DefaultPlatform, HasDebezium3UnlessKafkaOrASettingIsOlder) {
  EXPECT_GT(records_of_an_insert_and_a_delete("", ""), 1U);
  EXPECT_EQ(records_of_an_insert_and_a_delete("version = \"3.7\"", ""), 1U);
  EXPECT_EQ(records_of_an_insert_and_a_delete("", "snapshot.mode=schema_only"), 1U);
}

}  // namespace
}  // namespace logquake::scenario::default_platform_test
