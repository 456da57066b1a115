#include "models/database/execution/log_applier.h"

#include <algorithm>

#include "models/database/binlog/row_events.h"
#include "models/database/rows/row_writer.h"
#include "models/database/sql/parser.h"
#include "models/database/values/conversion.h"
#include "models/database/values/key.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// By the primary key; without one the first that is equal in all columns.
std::optional<std::string> key_of_row(const Table& table, const Row& row) {
  if (const Index* primary = table.schema().primary_key())
    return key_of(row, *primary, table.schema());
  for (const auto& [key, record] : table.records()) {
    if (record.newest() && table.widened(*record.newest()) == row) return key;
  }
  return std::nullopt;
}

SqlStatus insert_logged(RowWriter& writer, Engine& engine, Table& table, const Row& row) {
  if (const auto column = table.schema().auto_increment_column()) {
    if (const auto id = positive_id(row[*column])) engine.use_id(table, *id);
  }
  while (true) {
    const auto duplicate = writer.find_duplicate(table, row, LockMode::shared);
    if (!duplicate) return duplicate.error();
    if (*duplicate) return writer.duplicate_entry(table, row, (*duplicate)->index);
    const auto is_stored = writer.insert(table, row);
    if (!is_stored) return is_stored.error();
    if (*is_stored) return {};
  }
}

SqlStatus apply_row(StatementContext& session, Table& table, const LoggedRow& row) {
  RowWriter writer(session);
  if (!row.before) return insert_logged(writer, session.engine, table, *row.after);
  const auto key = key_of_row(table, *row.before);
  if (key) {
    bool waited = false;
    auto status = session.engine.lock(session.transaction.current(),
                                      {.table = table.id(), .index = 0, .key = *key},
                                      LockMode::exclusive, waited);
    if (!status.ok()) return status;
  }
  const Record* record = key ? table.find(*key) : nullptr;
  const auto stored = record == nullptr ? nullptr : record->newest();
  if (!stored)
    return SqlError::of(SqlErrorCode::row_not_found,
                        format("Can't find record in '{}'", table.schema().name));
  if (!row.after) return writer.remove(table, *key, stored);
  return writer.change(table, *key, table.widened(*stored), *row.after);
}

bool is_in_the_way(SqlErrorCode code) {
  return code == SqlErrorCode::table_exists || code == SqlErrorCode::database_exists;
}

/// The statement that takes away what this one makes.
std::optional<std::string> drop_for(const std::string& sql) {
  const auto statement = parse_statement(sql);
  if (const auto* create = std::get_if<CreateDatabase>(&*statement))
    return "DROP DATABASE " + quoted_name(create->name);
  const auto* create = std::get_if<CreateTable>(&*statement);
  if (create == nullptr) return std::nullopt;
  const auto& [database, table] = create->table;
  return format("DROP TABLE {}{}", database.empty() ? "" : quoted_name(database) + ".",
                quoted_name(table));
}

}  // namespace

SqlStatus LogApplier::run(std::string_view sql, std::vector<Value> parameters) {
  const auto answer = session_.execute(sql, parameters);
  return answer ? SqlStatus() : SqlStatus(answer.error());
}

SqlStatus LogApplier::apply(const BinlogEvent& event) {
  SqlStatus status;
  if (const auto* begin = event.as<GtidEvent>()) {
    maps_.clear();
    status = run(begin->is_standalone ? "ROLLBACK" : "BEGIN");
  } else if (const auto* map = event.as<TableMapEvent>()) {
    maps_[map->table] = *map;
  } else if (const auto* rows = event.as<RowsEvent>()) {
    status = apply_rows(*rows);
  } else if (const auto* query = event.as<QueryEvent>()) {
    status = apply_query(*query, event.time);
    if (!status.ok() && status.error().number() == query->error) status = {};
  } else if (event.as<XidEvent>() != nullptr) {
    status = run("COMMIT");
  }
  if (!status.ok()) session_.close("an event of the binary log cannot be applied");
  return status;
}

SqlStatus LogApplier::apply_query(const QueryEvent& query, std::uint32_t time) {
  const Session::Origin origin{
      .database = query.database,
      .start = WallTime(std::chrono::seconds(time) +
                        std::chrono::microseconds(query.microseconds.value_or(0))),
      .time_zone = query.time_zone,
      .mode = SqlMode::of_bits(query.sql_mode),
      .checks_foreign_keys = query.checks_foreign_keys};
  SqlStatus status = session_.execute_as(query.sql, origin);
  if (status.ok() || query.error != 0) return status;
  // slave_ddl_exec_mode=IDEMPOTENT: what is in the way goes, and what is to go need not be there.
  const SqlErrorCode code = status.error().code;
  if (code == SqlErrorCode::unknown_table || code == SqlErrorCode::cannot_drop_database) return {};
  const auto drop = is_in_the_way(code) ? drop_for(query.sql) : std::nullopt;
  if (!drop || !session_.execute_as(*drop, origin, false).ok()) return status;
  return session_.execute_as(query.sql, origin);
}

SqlStatus LogApplier::apply_rows(const RowsEvent& rows) {
  const auto map = maps_.find(rows.table);
  if (map == maps_.end()) return cannot_read_log("rows of a table that no event has mapped");
  return session_.change(
      {map->second.database, map->second.name},
      [&](StatementContext& session, Table& table) -> SqlStatus {
        const auto changes = rows_of(rows, map->second, table.schema());
        if (!changes || map_of(table.schema(), 0).columns != map->second.columns) {
          return SqlError::of(
              SqlErrorCode::column_types_differ,
              format("The columns of table '{}' are not those that the binary log has",
                     table.schema().full_name()));
        }
        session.checks_foreign_keys = rows.checks_foreign_keys;
        for (const LoggedRow& row : *changes) {
          if (auto status = apply_row(session, table, row); !status.ok()) return status;
        }
        return {};
      });
}

}  // namespace logquake::database
