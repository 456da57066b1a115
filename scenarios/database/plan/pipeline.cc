#include "scenarios/database/plan/pipeline.h"

#include <algorithm>
#include <cctype>

#include "models/database/server/my_cnf.h"
#include "models/database/server/server.h"
#include "scenarios/common/database_users.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

bool has_identifier(const std::string& sql, std::string_view name) {
  const auto is_letter = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c >= 0x80;
  };
  for (auto at = sql.find(name); at != std::string::npos; at = sql.find(name, at + 1)) {
    if (at > 0 && !is_letter(static_cast<unsigned char>(sql[at - 1])) &&
        !is_letter(static_cast<unsigned char>(sql[at + name.size()])))
      return true;
  }
  return false;
}

/// It leads to the tables of the pipeline that its statements name, or else to the database.
Link sql_link(const SqlWorkload& workload, const ClusterSettings& cluster,
              const Pipeline& pipeline) {
  const auto database =
      database_key(cluster, workload.connection.address.host, workload.connection.database);
  Link link{Link::Kind::producer, Phrase("clients of {}", database)};
  for (const auto& [id, store] : pipeline.stores) {
    if (id.kind != StoreId::Kind::table || !id.name.starts_with(database + ".")) continue;
    const auto table = id.name.substr(id.name.rfind('.') + 1);
    if (std::ranges::any_of(workload.statements,
                            [&table](const auto& sql) { return has_identifier(sql, table); }))
      link.writes.push_back({id});
  }
  if (link.writes.empty()) link.writes.push_back({{StoreId::Kind::database, database}});
  return link;
}

std::vector<TypedSetting> mariadb_settings(const std::string& my_cnf) {
  const auto flag = [](const char* name) { return choice_setting(name, "OFF", {"ON"}); };
  database::ServerSettings ignored;
  return with_values(
      {number_setting("innodb_flush_log_at_trx_commit", "1", 0, 2),
       number_setting("sync_binlog", "0"),
       number_setting("innodb_lock_wait_timeout", "50"),
       number_setting("lock_wait_timeout", "86400"),
       number_setting("max_connections", "151", 10, 100'000),
       number_setting("binlog_expire_logs_seconds", "0"),
       number_setting("slave_net_timeout", "60", 1),
       {"rpl_semi_sync_master_timeout", TypedSetting::Type::milliseconds, "10000", 1},
       choice_setting("binlog_format", "MIXED", {"ROW"}),
       choice_setting("transaction_isolation", "REPEATABLE-READ",
                      {"REPEATABLE-READ", "READ-COMMITTED"}),
       choice_setting("rpl_semi_sync_master_wait_point", "AFTER_COMMIT", {"AFTER_SYNC"}),
       {"default_time_zone", TypedSetting::Type::text, "SYSTEM"},
       flag("log_slave_updates"),
       flag("rpl_semi_sync_master_enabled"),
       flag("rpl_semi_sync_slave_enabled")},
      database::read_my_cnf(my_cnf, ignored).settings);
}

}  // namespace

void describe_databases(const KafkaPlan& plan, Pipeline& pipeline) {
  for (const auto& workload : plan.sql) pipeline.add(sql_link(workload, plan.cluster, pipeline));
  for (const auto& server : plan.cluster.databases) {
    if (!has_wal(server) && plan.option_tables.contains(server.node))
      pipeline.hosts.insert(
          {"server " + (server.primary.empty() ? server.node : server.primary),
           {{{plan.option_tables.at(server.node), "my_cnf"}}, mariadb_settings(server.my_cnf)}});
    if (!server.primary.empty() || has_wal(server)) continue;
    const auto options = server_settings_of({.my_cnf = server.my_cnf});
    Store described{"server " + server.node};
    const auto add = [&](const char* name, std::int64_t value) {
      auto& setting = described.settings.emplace_back(
          EffectiveSetting{name, std::to_string(value), {}, "MariaDB 10.11"});
      if (plan.option_tables.contains(server.node))
        setting.places = {{plan.option_tables.at(server.node), "my_cnf", name}};
    };
    add("innodb_flush_log_at_trx_commit", static_cast<std::int64_t>(options.flush_log));
    if (options.binlog) add("sync_binlog", options.binlog->groups_between_syncs);
    for (auto& [id, store] : pipeline.stores) {
      const bool is_of_database =
          id.kind == StoreId::Kind::table || id.kind == StoreId::Kind::database;
      if (is_of_database &&
          server_of(plan.cluster, id.name.substr(0, id.name.find('.'))) == &server)
        store = described;
    }
  }
}

}  // namespace logquake::scenario
