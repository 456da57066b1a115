#include "scenarios/database/plan/replica_reader.h"

#include <algorithm>
#include <utility>

#include "models/database/server/my_cnf.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/database/plan/postgres_reader.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {
namespace {

void judge_replica(TableReader& table, const ClusterDatabaseServer& replica,
                   const std::vector<ClusterDatabaseServer>& servers) {
  std::vector<std::string> names;
  for (const auto& other : servers) {
    names.push_back(other.node);
    if (other.node == replica.node)
      return table.fail("server", Phrase("server \"{}\" is already defined", replica.node));
  }
  const auto primary = std::ranges::find(servers, replica.primary, &ClusterDatabaseServer::node);
  if (primary == servers.end()) {
    return table.fail("of", Phrase("no [[database]] or earlier [[replica]] is on \"{}\"{}",
                                   replica.primary, suggested(replica.primary, names)));
  }
  const auto settings = server_settings_of(*primary);
  if (!settings.binlog) table.fail("of", Phrase("{} needs log_bin in its my_cnf", primary->node));
  if (!primary->primary.empty() && !settings.replication.logs_updates)
    table.fail("of", Phrase("{} needs log_slave_updates in its my_cnf", primary->node));
  const auto own = server_settings_of(replica);
  if (own.character_set != settings.character_set)
    table.fail("my_cnf", Phrase("expected character_set_server={}, as on {}, found {}",
                                settings.character_set, primary->node, own.character_set));
  for (const auto& other : servers) {
    const bool is_kin = other.node == replica.primary || !other.primary.empty();
    if (is_kin && !other.engine->has_standbys &&
        server_settings_of(other).server_id == own.server_id)
      table.fail("my_cnf", Phrase("{} has server_id={} too", other.node, own.server_id));
  }
}

}  // namespace

void read_replicas(TableReader& root, KafkaPlan& plan) {
  auto& servers = plan.cluster.databases;
  for (auto& table : root.tables("replica")) {
    ClusterDatabaseServer replica;
    replica.server_id = static_cast<std::uint32_t>(servers.size()) + 1;
    replica.node = table.text("server", format("database-{}", replica.server_id));
    replica.primary = table.text("of", "database-1");
    replica.delay = table.duration("delay", Duration{});
    if (const auto* primary = server_named(plan.cluster, replica.primary);
        primary != nullptr && primary->engine->has_standbys) {
      read_standby(table, replica, plan);
      plan.option_tables[replica.node] = table.path();
      plan.replica_delay += replica.delay + 2min;  // wal_receiver_timeout and wal_sender_timeout
      servers.push_back(std::move(replica));
      continue;
    }
    read_postgres_keys(table, replica, plan);
    if (replica.delay % 1s != Duration{})
      table.fail("delay", Phrase("expected whole seconds, found {}", to_text(replica.delay)));
    const auto my_cnf = table.placed_text("my_cnf");
    replica.my_cnf = my_cnf.text;
    database::ServerSettings settings;
    tell_settings(database::read_my_cnf(my_cnf.text, settings), my_cnf,
                  format("{}.my_cnf", table.path()), UnknownSetting::fails, table.problems());
    judge_replica(table, replica, servers);
    plan.replica_delay += replica.delay + 2 * database::PrimaryLink{}.connect_retry_seconds * 1s;
    plan.option_tables[replica.node] = table.path();
    plan.has_replicas = true;
    servers.push_back(std::move(replica));
  }
}

}  // namespace logquake::scenario
