#include "scenarios/platform/kafka_keys.h"

#include <string>

#include "models/cluster.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/platform/workloads/operator.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::vector<Choice> kafka_keys() {
  const ClusterDatabaseServer server;
  const ClusterSettings cluster;
  const OperatorPlan operations;
  return {
      {"cluster",
       "[cluster]: the brokers and their ZooKeeper or KRaft quorum",
       {number_key("brokers", 1, most_brokers, "3",
                   "number of brokers, named `broker-1` and so on"),
        number_key("zookeeper", 1, most_zookeeper_servers, format("{}", cluster.zookeeper_servers),
                   "number of ZooKeeper servers, named `zookeeper-1` and so on"),
        text_key("version", "3.7",
                 "the Kafka release, \"3.7\" or \"4.3\"; the image tag of a compose file chooses "
                 "it too"),
        text_key("quorum", "zookeeper",
                 "\"zookeeper\" or \"kraft\"; KRaft is the default with version 4.3, `controllers` "
                 "or `process.roles`"),
        number_key("controllers", 1, most_zookeeper_servers, "3",
                   "KRaft: number of voters. By default as in `controller.quorum.voters`; 1 with "
                   "fewer than three combined nodes"),
        boolean_key("separate_controllers", false,
                    "KRaft: whether the voters are `controller-1` and so on, in the node group "
                    "`kraft`, instead of the first brokers; true with `process.roles=broker`"),
        number_key("transaction_version", 0, 2, "2 with version 4.3",
                   "the feature `transaction.version`; below 2, producers use protocol v1"),
        {"eligible_leader_replicas", "true or false", "true with version 4.3",
         "the feature of KIP-966"},
        number_key("racks", 0, most_brokers, "0",
                   "number of racks, named `rack-1` and so on; brokers are assigned round-robin"),
        boolean_key("administered", false,
                    "whether random admin operations (`deed`) also add partitions, reassign them "
                    "and change topic settings"),
        file_key("properties", "server.properties, the same for each broker"),
        file_key("zoo_cfg",
                 "zoo.cfg, the same for each server; its `server.N` lines only set the number of "
                 "servers"),
        boolean_key("as_bytes", false,
                    "whether requests and responses are serialised in Kafka's wire protocol; the "
                    "run is the same, but slower")}},
      {"broker",
       "[[broker]]: settings of a single broker",
       {number_key("id", 1, most_brokers, "its position in the file", "the broker id"),
        file_key("properties",
                 "this broker's `broker.rack`, `log.dirs`, `inter.broker.protocol.version` and "
                 "`replica.selector.class`; cluster-wide settings may be repeated")}},
      {"topic",
       "[[topic]]: a topic, created before the workloads start",
       {text_key("name", needed_key, "the topic's name"),
        number_key("partitions", 1, most_partitions, "num.partitions", "number of partitions"),
        number_key("replicas", 1, most_brokers, "default.replication.factor",
                   "the replication factor"),
        file_key("properties", "the topic's own settings, such as `min.insync.replicas=2`")}},
      {"database",
       "[[database]]: a database and its tables",
       {text_key("name", needed_key, "the database's name"),
        file_key("sql",
                 "a schema or a whole dump, executed once before any client connects; `sql_file = "
                 "\"dump.sql\"` names a file of up to 32 MiB"),
        text_key("server", server.node,
                 "the server's host name in JDBC URLs; the first server is also `localhost`"),
        file_key("my_cnf",
                 "the server's option file: time zone, character set, isolation, flushing, binary "
                 "log; at most one per server"),
        text_key("user", server.user,
                 "a user who may log in to the server, in addition to those that the SQL creates"),
        text_key("password", format("the connectors', else {}", server.password),
                 "that user's password")}},
      {"replica",
       "[[replica]]: a database server that replicates from another by GTID, from its first start",
       {text_key("of", server.node, "the primary server, which needs `log_bin`"),
        text_key("server", "database-N", "the replica's host name in JDBC URLs"),
        duration_key("delay", Duration{},
                     "`MASTER_DELAY`: how long the replica delays each transaction"),
        file_key("my_cnf",
                 "the replica's option file: `read_only`, `log_slave_updates` and so on")}},
      {"connect",
       "[connect]: Kafka Connect workers, `connect-1` and so on",
       {number_key("workers", 1, most_workers, "1", "number of workers"),
        boolean_key("standalone", false,
                    "whether the single worker runs as `connect-standalone`: offsets in a file, "
                    "connectors in memory"),
        file_key("properties", "connect-distributed.properties, or connect-standalone.properties"),
        boolean_key("restarts_failed", operations.restarts_failed,
                    "whether, after the workloads have ended and all faults have healed, an "
                    "operator restarts FAILED connectors and tasks, and workers that read records "
                    "which the config topic later lost")}},
      {"connector",
       "[[connector]]: a connector, posted to the worker before the workloads start",
       {{"json", "a text, or a file's name", std::string(needed_key),
         "the body of `POST /connectors` or of `PUT /connectors/NAME/config`, or the .properties "
         "of a standalone worker"},
        text_key("name", "connector-N", "the connector's name, if its configuration has none")}}};
}

}  // namespace logquake::scenario
