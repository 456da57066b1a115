#include "models/connect/cdc/capture.h"

#include <utility>

#include "models/database/values/schema.h"

namespace logquake::connect {

Error failure_of(const database::SqlError& error) {
  const bool passes = error.is_connection_loss() ||
                      error.code == database::SqlErrorCode::same_server_id ||
                      error.code == database::SqlErrorCode::lock_wait_timeout ||
                      error.code == database::SqlErrorCode::table_definition_changed;
  return {passes ? ErrorCode::retriable : ErrorCode::connect, error.message};
}

Result<std::vector<database::Row>> Capture::ask(const std::string& sql) {
  auto answer = client.execute(sql);
  if (!answer) return failure_of(answer.error());
  return std::move(answer->rows);
}

Status Capture::define(const std::string& database, const std::string& ddl) {
  std::vector<StructureChange> changes = structures.apply(database, ddl);
  std::erase_if(changes, [this](const StructureChange& change) {
    return !change.database.empty() && !settings.keeps_ddl(change.database, change.table);
  });
  if (changes.empty()) return {};
  // RENAME and CREATE LIKE may refer to a table that the history lacks, so the result is stored too.
  Json::Array tables;
  for (const StructureChange& change : changes) {
    if (!settings.keeps_only_captured_tables || !change.structure || events.offset.is_in_snapshot)
      continue;
    tables.emplace_back(
        Json::Object{{"databaseName", change.database},
                     {"table", change.table},
                     {"ddl", structures.definition_of(change.database, change.table)}});
  }
  if (auto kept = history.add_with_tables(events.offset, database, ddl, tables); !kept) return kept;
  events.now = context.node.wall_clock();
  for (const StructureChange& change : changes) {
    events.add_schema_change(change);
    if (change.is_truncation && change.structure &&
        settings.captures(change.database, change.table))
      events.add_truncation(*change.structure);
  }
  return {};
}

Status Capture::redefine(const std::string& database, const std::string& table,
                         const std::string& ddl) {
  auto changes = structures.apply(database, "DROP TABLE IF EXISTS " + database::quoted_name(table));
  for (auto& change : structures.apply(database, ddl)) changes.push_back(std::move(change));
  Json::Array tables;
  tables.emplace_back(Json::Object{{"databaseName", database}, {"table", table}, {"ddl", ddl}});
  if (auto kept = history.add_with_tables(events.offset, database, ddl, tables); !kept) return kept;
  events.now = context.node.wall_clock();
  for (const StructureChange& change : changes) events.add_schema_change(change);
  return {};
}

}  // namespace logquake::connect
