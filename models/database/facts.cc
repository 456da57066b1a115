#include "models/database/facts.h"

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

// The key of a row of a table without one is "row 2" already.
std::string row_called(const std::string& key) {
  return key.starts_with("row ") ? key : "row " + key;
}

}  // namespace

std::string to_text(const RowImage& image) {
  std::string text;
  for (const auto& [column, value] : image) {
    if (!text.empty()) text += ' ';
    text.append(column) += '=';
    text.append(value ? std::string_view(*value) : "NULL");
  }
  return text;
}

std::string ServerStarted::sentence() const {
  return format("the database server is up ({}), with {}", fresh ? "fresh disk" : "existing data",
                joined(databases));
}
std::string Recovered::sentence() const {
  // The counts of a real server are not known.
  if (replayed == 0 && bytes_cut == 0)
    return format("the database recovered up to commit {}", last_commit);
  return format(
      "the database recovered up to commit {}: {} redo records replayed, {} bytes of a torn tail "
      "truncated",
      last_commit, replayed, bytes_cut);
}
std::string RowInserted::sentence() const {
  return format("{} has a new row {}", table, to_text(row));
}
std::string RowUpdated::sentence() const {
  return format("{} {} is now {}", table, row_called(key), to_text(row));
}
std::string RowDeleted::sentence() const {
  return format("{} {} is deleted", table, row_called(key));
}
std::string TransactionCommitted::sentence() const {
  return format("commit {} of {} row changes{}", commit, rows,
                connection == 0 ? " was recovered from the redo log" : "");
}
std::string TransactionCommitted::state() const { return format("commit {}", commit); }
std::string TransactionRolledBack::sentence() const {
  return format("{} row changes of connection {} are rolled back: {}", rows, connection, why);
}
std::string TableCreated::sentence() const {
  return format("table {} is created: {}", table, joined(columns));
}
std::string TableAltered::sentence() const {
  return format("table {} now has {}", table, joined(columns));
}
std::string TableEmptied::sentence() const {
  return format("table {} is {}", table, dropped ? "dropped" : "truncated");
}
std::string StatementFailed::sentence() const {
  // PostgreSQL's errors have no number.
  if (number == 0) return format("connection {} got error {} for: {}", connection, message, sql);
  return format("connection {} got error {} ({}) for: {}", connection, number, message, sql);
}

std::string ConnectionOpened::sentence() const {
  return format("{} opens connection {}{}", user, connection,
                database.empty() ? "" : " to " + database);
}
std::string ConnectionClosed::sentence() const {
  return format("connection {} ends: {}", connection, why);
}
std::string LockWaited::sentence() const {
  std::string others;
  for (const auto& holder : holders)
    others += format("{}{}", others.empty() ? "" : ", ", holder.connection);
  return format("connection {} waits for a {} lock on {}, held by connection {}", connection, what,
                table, others);
}

std::string GroupLogged::sentence() const {
  return format("the binary log has GTID {} at {}:{}", gtid, file, position);
}

std::string LogOpened::sentence() const {
  return format("the binary log continues in {} ({}), after {} event groups", file, why, sequence);
}
std::string TablesSummed::sentence() const {
  return format("computes checksums of its {} tables", tables.size());
}
std::string ChangeUnlogged::sentence() const {
  if (replicated)
    return "applies a change without writing it to its own binary log (log_slave_updates=OFF)";
  return "a session makes a change with sql_log_bin=0: it is not written to the binary log";
}
std::string LogRequested::sentence() const {
  return format("reader {} asks for the binary log from {}{}{}", reader, from,
                refusal.empty() ? "" : " and is refused: ", refusal);
}

}  // namespace logquake::database
