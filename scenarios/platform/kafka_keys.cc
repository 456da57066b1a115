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
       "[cluster]: the brokers and their ZooKeeper",
       {number_key("brokers", 1, most_brokers, "3", "how many brokers, `broker-1` and so on"),
        number_key("zookeeper", 1, most_zookeeper_servers, format("{}", cluster.zookeeper_servers),
                   "how many ZooKeeper servers, `zookeeper-1` and so on"),
        number_key("racks", 0, most_brokers, "0",
                   "in how many racks the brokers stand, in turn: `rack-1` and so on"),
        boolean_key("administered", false,
                    "whether swarms that draw a `deed` also grow, move and change topics"),
        file_key("properties", "server.properties, the same for each broker"),
        file_key(
            "zoo_cfg",
            "zoo.cfg, the same for each server; of its `server.N` lines only the number counts"),
        boolean_key("as_bytes", false,
                    "whether requests and answers travel as the bytes of Kafka's protocol; the run "
                    "is the same, but takes longer")}},
      {"broker",
       "[[broker]]: what one broker has for itself",
       {number_key("id", 1, most_brokers, "its place in the file", "which broker"),
        file_key("properties",
                 "its own `broker.rack`, `log.dirs`, `inter.broker.protocol.version` and "
                 "`replica.selector.class`; it may repeat what all have")}},
      {"topic",
       "[[topic]]: made before the load begins",
       {text_key("name", needed_key, "what the topic is called"),
        number_key("partitions", 1, most_partitions, "num.partitions", "how many partitions"),
        number_key("replicas", 1, most_brokers, "default.replication.factor",
                   "how many brokers have each partition"),
        file_key("properties", "the topic's own settings, such as `min.insync.replicas=2`")}},
      {"database",
       "[[database]]: a database and its tables",
       {text_key("name", needed_key, "what the database is called"),
        file_key("sql",
                 "executed once, before anybody connects: a schema, or a whole dump; `sql_file = "
                 "\"dump.sql\"` names a file of up to 32 MiB"),
        text_key("server", server.node,
                 "the host that has it, as JDBC URLs name it; the first one is `localhost` too"),
        file_key("my_cnf",
                 "that host's option file: time zone, character set, isolation, flushing, binary "
                 "log; once for each host"),
        text_key("user", server.user,
                 "who may log in to that host, beside those whom the SQL makes"),
        text_key("password", format("the connectors', else {}", server.password),
                 "that user's password")}},
      {"replica",
       "[[replica]]: a database server that follows another from its first start, by GTID",
       {text_key("of", server.node, "the server that it follows, which needs `log_bin`"),
        text_key("server", "database-N", "its own host, as JDBC URLs name it"),
        duration_key("delay", Duration{}, "`MASTER_DELAY`: how long it lets each transaction wait"),
        file_key("my_cnf", "its option file: `read_only`, `log_slave_updates` and the others")}},
      {"connect",
       "[connect]: Kafka Connect workers, `connect-1` and so on",
       {number_key("workers", 1, most_workers, "1",
                   "how many workers share the connectors and tasks"),
        boolean_key("standalone", false,
                    "whether the one worker is `connect-standalone`: offsets in a file, connectors "
                    "in its memory"),
        file_key("properties", "connect-distributed.properties, or connect-standalone.properties"),
        boolean_key("restarts_failed", operations.restarts_failed,
                    "whether an operator restarts what has FAILED, and workers that have read what "
                    "the config topic then lost, once the load is over and all has healed")}},
      {"connector",
       "[[connector]]: posted to the worker before the load begins",
       {{"json", "a text, or a file's name", std::string(needed_key),
         "the body of `POST /connectors` or of `PUT /connectors/NAME/config`, or the .properties "
         "of a standalone worker"},
        text_key("name", "connector-N", "the connector's name, where its text has none")}}};
}

}  // namespace logquake::scenario
