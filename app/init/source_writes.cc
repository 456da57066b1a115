#include "app/init/source_writes.h"

#include <set>

#include "app/init/postgres_rows.h"
#include "app/init/row_changes.h"
#include "models/database/execution/script.h"
#include "models/database/server/server.h"
#include "models/database/values/engine_kind.h"
#include "models/postgres/server/trial.h"
#include "scenarios/common/database_users.h"
#include "scenarios/platform/platform_setup.h"

namespace logquake::scenario::init {
namespace {

const WantedChanges all_changes{.updates = true, .deletes = true};

Result<std::vector<std::string>> mariadb_changes(const ClusterDatabaseServer& server,
                                                 const std::string& database,
                                                 const std::string& table) {
  const auto engine = empty_engine();
  if (!database::apply_initial(*engine, server_settings_of(server).databases) ||
      engine->find(database, table) == nullptr)
    return Error{ErrorCode::not_found, table};
  return row_changes(*engine, database, table, all_changes);
}

Result<std::vector<std::string>> postgres_changes(const ClusterDatabaseServer& server,
                                                  const std::string& database,
                                                  const std::string& table) {
  postgres::ServerSettings settings{.has_decoderbufs = true};
  read_postgresql_conf("wal_level=logical", settings);
  for (const auto& each : server.databases) settings.databases.push_back({each.name, each.sql});
  postgres::Trial trial(settings);
  if (!trial.initialize()) return Error{ErrorCode::not_found, table};
  const auto name = postgres_table_named(database, table);
  const auto definition = trial.engine().catalog().find<postgres::TableDefinition>(
      name.database, name.schema, name.name);
  if (definition == nullptr) return Error{ErrorCode::not_found, table};
  return postgres_row_changes(trial.engine(), *definition, all_changes);
}

}  // namespace

std::vector<Value> writes_to_sources(const Scenario& scenario) {
  const auto* setup = dynamic_cast<const PlatformSetup*>(scenario.setup.get());
  if (setup == nullptr) return {};
  std::set<std::string> tables;
  for (const auto& link : setup->pipeline()->links) {
    for (const auto& end : link.reads) {
      if (!link.source_connector.empty() && end.store.kind == StoreId::Kind::table)
        tables.insert(end.store.name);
    }
  }
  std::vector<Value> workloads;
  for (const auto& name : tables) {
    const auto key = name.substr(0, name.find('.'));
    const auto* server = server_of(setup->plan().cluster, key);
    if (server == nullptr) continue;
    const auto changes = (has_wal(*server) ? postgres_changes : mariadb_changes)(
        *server, key.substr(0, key.find('@')), name.substr(key.size() + 1));
    if (!changes) continue;
    std::vector<Value> statements;
    statements.reserve(changes->size());
    for (const auto& each : *changes) statements.push_back(Value::of_text(each));
    auto& workload = workloads.emplace_back();
    workload.set("type", Value::of_text("sql"));
    workload.set("database", Value::of_text(key));
    workload.set("every", Value::of_text("2s"));
    workload.set("statements", Value::of_list(std::move(statements)));
  }
  return workloads;
}

}  // namespace logquake::scenario::init
