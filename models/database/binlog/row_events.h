// Rows into the events of a statement, and out of them. Source: C-DB-43 to 46.
#pragma once

#include <optional>
#include <vector>

#include "models/database/binlog/event.h"
#include "models/database/values/schema.h"

namespace logquake::database {

TableMapEvent map_of(const TableSchema& schema, std::uint64_t table);

/// One changed row, as it is stored: TIMESTAMP in UTC.
struct LoggedRow {
  std::optional<Row> before{};  // nothing: inserted
  std::optional<Row> after{};   // nothing: deleted
};

/// Adds the row to the last event, or begins another: for another table or kind of change, and
/// beyond 8 KiB.
void add_row(std::vector<RowsEvent>& events, const TableMapEvent& map, const TableSchema& schema,
             const LoggedRow& row);

/// The event's rows for a reader who takes `schema` for its table's. Columns beyond the schema's
/// are read as bytes and numbers. Nothing where the images do not fit the map.
std::optional<std::vector<LoggedRow>> rows_of(const RowsEvent& event, const TableMapEvent& map,
                                              const TableSchema& schema);

}  // namespace logquake::database
