#include "models/database/execution/log_applier.h"

#include <algorithm>

#include "models/database/binlog/row_events.h"
#include "models/database/execution/row_writer.h"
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
  return session_.execute_as(
      query.sql, {.database = query.database,
                  .start = WallTime(std::chrono::seconds(time) +
                                    std::chrono::microseconds(query.microseconds.value_or(0))),
                  .time_zone = query.time_zone,
                  .mode = SqlMode::of_bits(query.sql_mode),
                  .checks_foreign_keys = query.checks_foreign_keys});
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
