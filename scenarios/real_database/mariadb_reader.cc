// Reads the tables of a real MariaDB.

#include "scenarios/real_database/contents_reader.h"
#include "scenarios/real_database/server_launch.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::real_database {
namespace {

/// Copies are compared by their integers and texts, so an unknown type counts as bytes.
database::ColumnType mariadb_type(const std::string& name) {
  using Kind = database::TypeKind;
  for (int number = 0; number <= static_cast<int>(Kind::year); ++number) {
    const auto kind = static_cast<Kind>(number);
    if (database::name_of(kind) == name.substr(0, name.find_first_of("( ")))
      return {.kind = kind, .is_unsigned = name.ends_with("unsigned")};
  }
  return {.kind = Kind::longblob};
}

class MariadbReader final : public ContentsReader {
 public:
  explicit MariadbReader(LocalPort& port) : session_(port) {}

  database::SqlResult<Reading> read(Reach reach) override {
    status_ = {};
    if (!std::exchange(has_logged_in_, true)) log_in();
    // information_schema is slow, because it opens every table.
    if (std::exchange(is_outdated_, false) || reach == Reach::definitions) read_definitions();
    Reading reading;
    auto& snapshot = reading.snapshots.emplace_back();
    ask("START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
    for (const auto& row :
         ask("SELECT SUBSTRING_INDEX(@@version, '-', 1), @@innodb_flush_log_at_trx_commit, "
             "IF(@@log_bin, @@sync_binlog, 1), @@gtid_binlog_pos")) {
      reading.version = "MariaDB " + row[0];
      read_number(row[1], reading.settings.flush_log_at_commit);
      read_number(row[2], reading.settings.sync_binlog);
      snapshot.mark.gtid = row[3];
    }
    for (const auto& row : ask("SHOW STATUS LIKE 'binlog_snapshot_%'")) {
      if (row[0].ends_with("file")) snapshot.mark.file = row[1];
      if (row[0].ends_with("position")) read_number(row[1], snapshot.mark.offset);
    }
    for (const auto& [name, table] : definitions_) read_table(name, table, reading);
    const auto ended = session_.query("ROLLBACK");
    is_outdated_ |= !status_;
    if (!status_) return status_.error();
    if (!ended) return ended.error();
    return reading;
  }

  bool is_connected() const override { return session_.is_open(); }
  void close() override { session_.close(); }

 private:
  /// No rows after the first error, which `status_` keeps.
  std::vector<std::vector<std::string>> ask(std::string_view sql) {
    if (!status_) return {};
    const auto rows = session_.query(sql);
    if (!rows) status_ = rows.error();
    std::vector<std::vector<std::string>> texts;
    for (const auto& row : rows ? *rows : TextRows()) texts.push_back(texts_of(row));
    return texts;
  }

  void log_in() {
    status_ = session_.login({observer_user, "", ""});
    ask("SET lock_wait_timeout = 0, max_statement_time = 0, wait_timeout = 31536000, autocommit = "
        "1, sql_mode = '', time_zone = '+00:00', sql_select_limit = 18446744073709551615");
    ask("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ");
  }

  void read_definitions() {
    const auto list = [this](const char* view, const char* fields, const char* rest,
                             const char* schema = "table_schema") {
      return ask(
          format("SELECT CONCAT({0}, '.', table_name), {1} FROM information_schema.{2} WHERE {0} "
                 "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') {3}",
                 schema, fields, view, rest));
    };
    definitions_.clear();
    for (const auto& row : list("tables", "table_schema, table_name, engine",
                                "AND table_type NOT IN ('VIEW', 'SEQUENCE')"))
      definitions_[row[0]] = {.schema = {row[1], row[2]}, .is_volatile = row[3] == "MEMORY"};
    for (const auto& row : list("columns", "column_name, column_type, is_nullable, column_default",
                                "ORDER BY ordinal_position")) {
      if (definitions_.contains(row[0]))
        add_column(definitions_[row[0]], {row[1], mariadb_type(row[2]), row[3] == "YES"}, row[4]);
    }
    for (const auto& row :
         list("statistics", "column_name", "AND index_name = 'PRIMARY' ORDER BY seq_in_index")) {
      if (!definitions_.contains(row[0])) continue;
      auto& table = definitions_[row[0]];
      if (const auto column = table.schema.find_column(row[1])) add_key_column(table, *column);
    }
    for (const auto& row :
         list("referential_constraints", "1",
              "AND CONCAT(update_rule, delete_rule) RLIKE 'CASCADE|SET'", "constraint_schema")) {
      if (definitions_.contains(row[0]))
        definitions_[row[0]].why_log_differs =
            Phrase("the binary log lacks the changes that its foreign keys make");
    }
  }

  void read_table(const std::string& name, const ledger::ObservedTable& table, Reading& reading) {
    auto& snapshot = reading.snapshots.front();
    std::vector<std::string> columns;
    for (const auto& column : table.schema.columns) columns.push_back(sql_quoted(column.name, '`'));
    // A locked or damaged table is listed without columns. The error says which it is.
    auto rows = session_.query(
        format("SELECT {} FROM {}.{}", columns.empty() ? "1" : joined(columns),
               sql_quoted(table.schema.database, '`'), sql_quoted(table.schema.name, '`')));
    if (rows && !columns.empty()) return add_rows(snapshot.tables[name] = table, std::move(*rows));
    snapshot.unread.insert(name);
    is_outdated_ = true;
    using Code = database::SqlErrorCode;
    constexpr std::array passing{Code::lock_wait_timeout, Code::deadlock,
                                 Code::table_definition_changed, Code::table_missing,
                                 Code::unknown_column};
    if (!rows && !contains(passing, rows.error().code))
      reading.damage = Phrase("table {} cannot be read: {}", name, rows.error().message);
  }

  LocalSession session_;
  database::SqlStatus status_;
  std::map<std::string, ledger::ObservedTable> definitions_;  // without rows
  bool has_logged_in_ = false;
  bool is_outdated_ = true;
};

}  // namespace

std::unique_ptr<ContentsReader> mariadb_reader(LocalPort& port) {
  return std::make_unique<MariadbReader>(port);
}

}  // namespace logquake::scenario::real_database
