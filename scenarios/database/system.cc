#include "scenarios/database/system.h"

#include <vector>

#include "models/database/defects.h"
#include "models/database/facts.h"
#include "models/database/probes.h"
#include "models/database/replication_facts.h"
#include "models/database/wire/message_title.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/section.h"
#include "scenarios/database/checkers/catalog.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/plan/database_part.h"
#include "scenarios/database/plan/database_reader.h"
#include "scenarios/database/plan/replica_reader.h"
#include "scenarios/database/views/database_monitor.h"
#include "scenarios/database/views/observed_database.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "scenarios/database/world/database_world.h"

namespace logquake::scenario {
namespace {

class DatabasePart : public DatabaseServerPart {
 public:
  using DatabaseServerPart::DatabaseServerPart;

  void add_targets(FaultTargets& targets) const override {
    for (const auto& server : plan().cluster.databases)
      targets.nodes.push_back({server.node, "database", {}});
  }

  Duration further_settle() const override { return plan().replica_delay; }
};

std::unique_ptr<Part> read_database_part(TableReader& root, SharedSetup& setup) {
  read_databases(root, setup.plan, setup.users, *setup.databases);
  const bool is_real = has_real_databases(root.table_value());
  if (is_real)
    root.know("replica");  // refused later, whatever it says
  else
    read_replicas(root, setup.plan);
  return std::make_unique<DatabasePart>(root, setup,
                                        std::vector{is_real ? unparsed_sql_load() : sql_load()},
                                        database_checker_table());
}

std::vector<Choice> database_keys() {
  const ClusterDatabaseServer server;
  return {
      {"database",
       "[[database]]: a database and its tables",
       {text_key("name", needed_key, "the database's name"),
        text_key("engine", "mariadb", "the server's engine: `mariadb` or `postgres`"),
        text_key("runtime", "model",
                 "`real` runs the real servers for all databases of the scenario; needs "
                 "`--allow-programs`"),
        text_key("image", "the installed server", "a saved container image with the real server"),
        file_key("sql",
                 "a schema or a whole dump, executed once before any client connects; `sql_file = "
                 "\"dump.sql\"` names a file of up to 32 MiB"),
        text_key("server", server.node,
                 "the server's host name in JDBC URLs; the first server is also `localhost`"),
        file_key("my_cnf",
                 "the server's option file: time zone, character set, isolation, flushing, binary "
                 "log; at most one per server"),
        file_key("postgresql_conf", "PostgreSQL's settings; at most one per server"),
        text_key("disk_size", "no limit", "PostgreSQL: room for the WAL, such as `512MB`"),
        number_key("version", 10, 18, "17", "PostgreSQL's major version"),
        boolean_key("decoderbufs", false, "PostgreSQL has that plugin, as Debezium's images do"),
        text_key("user", "root, or postgres",
                 "a user who may log in to the server, in addition to those that the SQL creates"),
        text_key("password", format("the connectors', else {}", server.password),
                 "that user's password"),
        boolean_key("trust", false, "the server accepts any user name and password")}},
      {"replica",
       "[[replica]]: a MariaDB replica (by GTID) or a PostgreSQL standby, from its first start",
       {text_key("of", server.node, "the primary server; MariaDB needs `log_bin`"),
        text_key("server", "database-N", "the replica's host name in JDBC URLs"),
        duration_key("delay", Duration{},
                     "`MASTER_DELAY` or `recovery_min_apply_delay`: how long the replica delays "
                     "each transaction"),
        file_key("my_cnf", "the replica's option file: `read_only`, `log_slave_updates` and so on"),
        file_key("postgresql_conf", "a standby's settings, on top of its primary's"),
        text_key("disk_size", "no limit", "a standby's room for the WAL")}}};
}

std::vector<Remedy> database_remedies(const Value& document, const Pipeline& /*pipeline*/,
                                      const Symptom& symptom) {
  std::vector<Remedy> all;
  for (const std::string table : {"database", "replica"}) {
    for (const auto& server : remedies::sections(document, table)) {
      if (remedies::has_cause(symptom, {excuses::unsynced_commit, causes::unsynced_binary_log}) &&
          server.has("log_bin")) {
        server.set(all.emplace_back(), "sync_binlog", "1");
        all.back().limit =
            "It does not cover the loss of the server's disk, or a failover to a lagging replica.";
      }
      if (remedies::has_cause(symptom, {excuses::unsynced_commit, causes::unsynced_redo_log}) &&
          server.has("innodb_flush_log_at_trx_commit"))
        server.set(all.emplace_back(), "innodb_flush_log_at_trx_commit", "1");
      if (remedies::has_cause(symptom, {causes::unlogged_updates}) && table == "replica")
        server.set(all.emplace_back(), "log_slave_updates", "ON");
      if (remedies::has_cause(symptom, {excuses::purged_binary_log}) &&
          server.number("binlog_expire_logs_seconds", 604800) < 604800)
        server.set(all.emplace_back(), "binlog_expire_logs_seconds", "604800");
    }
  }
  return all;
}

}  // namespace

System database_system() {
  return {.read = read_database_part,
          .keys = database_keys(),
          .file_keys = {"database.*.sql", "database.*.my_cnf", "replica.*.my_cnf",
                        "database.*.postgresql_conf", "replica.*.postgresql_conf"},
          .workloads = {sql_load().choice()},
          .checkers = database_checker_table().list(),
          .excuses = list_of(excuses::of_databases),
          .causes = list_of(causes::of_databases),
          .defects = list_of(database::database_defects),
          .probes = list_of(database::database_probes),
          .yield_sites = list_of(database::database_yield_sites),
          .facts = sim::shapes_of<database::DatabaseFacts, database::ReplicaFacts,
                                  sim::FactList<ledger::RealDatabaseOpened>>,
          .monitors = [](sim::Trace& trace, const KafkaPlan& plan,
                         Monitors& all) { all.push_back(database_monitor(trace, plan)); },
          .title_of = database::title_of,
          .remedies = database_remedies,
          .store_world = make_store_world<DatabaseWorld>};
}

}  // namespace logquake::scenario
