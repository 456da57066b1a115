#include "models/connect/jdbc/jdbc_facts.h"

#include "sim/base/format.h"

namespace logquake::connect {

std::string TablesListed::sentence() const {
  return format("connector {} finds {} tables to read", connector, tables.size());
}
std::string TablesListed::subject() const { return "connector " + connector; }
std::string TablesListed::state() const { return format("{} tables", tables.size()); }

std::string OtherRowChanged::sentence() const {
  return format(
      "task {}-{} changes another row of {} instead of adding {}: ON DUPLICATE KEY UPDATE found it "
      "by "
      "the unique key {} (record {})",
      connector, task, table, row, unique_key, record);
}

std::string QueryRetried::sentence() const {
  return format("task {}-{} cannot read {} and will try again: {}", connector, task, table, reason);
}

std::string SinkTableChanged::sentence() const {
  return format("task {}-{} changes table {}: {}", connector, task, table, statement);
}
std::string SinkTableChanged::subject() const { return "table " + table; }
std::string SinkTableChanged::state() const { return "changed by the sink"; }

std::string DatabaseUnreachable::sentence() const {
  return format("connector {} cannot reach {} (attempt {} of {}): {}", connector, url, attempt,
                attempts, reason);
}

std::string QueryStarted::sentence() const {
  const auto found =
      format("task {}-{} polls {} for new rows and gets {}", connector, task, table, rows);
  return rows > 0 && reached > after ? format("{}, up to {}", found, reached) : found;
}

std::string SinkRowsWritten::sentence() const {
  return format(
      "task {}-{} has written {} records to table {}{}", connector, task, records, table,
      without_row == 0 ? "" : format(", but {} of them found no row to change", without_row));
}

}  // namespace logquake::connect
