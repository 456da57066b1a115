// Reads the tables of a real PostgreSQL, through one session for each database.
#include <algorithm>

#include "scenarios/real_database/contents_reader.h"
#include "scenarios/real_database/server_launch.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::real_database {
namespace {

// A partition is read through its parent. An extension's tables are not the user's data.
// pg_get_expr() would wait for a table that is being altered.
constexpr std::string_view postgres_session_setup = R"(
SET lock_timeout = 1; SET statement_timeout = 0; SET idle_in_transaction_session_timeout = 0;
SET log_statement = none; SET log_min_messages = fatal; SET log_min_duration_statement = -1;
SET TimeZone = UTC; SET DateStyle = ISO; SET jit = off; SET max_parallel_workers_per_gather = 0;
SET default_transaction_isolation = 'repeatable read';
PREPARE databases AS SELECT datname, txid_current_snapshot(),
    split_part(current_setting('server_version'), ' ', 1), current_setting('fsync'),
    current_setting('synchronous_commit') = 'off' OR EXISTS (
      SELECT FROM pg_db_role_setting WHERE setconfig::text ~* 'synchronous_commit=(off|false|no|0)')
  FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1;
PREPARE mark AS SELECT pg_current_wal_insert_lsn() - '0/0', txid_snapshot_xmax(txid_current_snapshot()),
    split_part(txid_current_snapshot()::text, ':', 3);
PREPARE columns AS SELECT nspname, relname, relpersistence, relhassubclass, attname,
    (SELECT typname FROM pg_type WHERE oid = atttypid), attnotnull, attgenerated,
    (SELECT array_position(conkey, attnum) FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p'),
    CASE WHEN atthasdef AND NOT attnotnull AND NOT EXISTS (
      SELECT FROM pg_locks WHERE relation = c.oid AND mode = 'AccessExclusiveLock')
    THEN (SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = c.oid AND adnum = attnum) END
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_attribute ON attrelid = c.oid
  WHERE c.oid >= 16384 AND attrelid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't'
    AND attnum > 0 AND NOT attisdropped
    AND NOT EXISTS (SELECT FROM pg_inherits WHERE inhrelid = c.oid)
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')
  ORDER BY c.oid, attnum)";

/// Copies are compared by their integers and texts, so any other type counts as bytes.
database::ColumnType postgres_type(const std::string& name) {
  using enum database::TypeKind;
  for (const auto& [known, kind] : {std::pair("int2", smallint),
                                    {"int4", integer},
                                    {"int8", bigint},
                                    {"text", text},
                                    {"varchar", varchar},
                                    {"bpchar", character},
                                    {"uuid", character}}) {
    if (name == known) return {.kind = kind, .native_name = name};
  }
  return {.kind = longblob, .native_name = "bytea"};
}

class PostgresReader final : public ContentsReader {
 public:
  explicit PostgresReader(LocalPort& port) : port_(port) {}

  database::SqlResult<Reading> read(Reach /*reach*/) override {
    const auto databases = ask("postgres", "EXECUTE databases");
    if (!databases) return databases.error();
    enum Field : std::uint8_t { name, transactions, version, fsync, is_asynchronous };
    const auto server = texts_of(databases->at(0));
    Reading reading{"PostgreSQL " + server[version],
                    {server[is_asynchronous] == "f", server[fsync] == "on"},
                    {},
                    {}};
    if (server[transactions] == last_transactions_) return reading;
    for (const auto& row : *databases) {
      const auto database = texts_of(row)[name];
      const auto status = read_database(database, reading);
      (void)ask(database, "ROLLBACK");
      if (!status) return status.error();
    }
    if (std::ranges::all_of(reading.snapshots,
                            [](const auto& each) { return each.unread.empty(); }))
      last_transactions_ = server[transactions];
    return reading;
  }

  bool is_connected() const override {
    return std::ranges::all_of(sessions_, [](const auto& each) { return each.second.is_open(); });
  }
  void close() override {
    for (auto& [database, session] : sessions_) session.close();
  }

 private:
  struct ListedTable {
    ledger::ObservedTable table;
    std::string source;
    std::vector<std::string> columns;
    std::map<int, std::size_t> key;
  };

  database::SqlResult<TextRows> ask(const std::string& database, std::string_view sql) {
    const auto [entry, is_new] = sessions_.try_emplace(database, port_);
    auto& session = entry->second;
    if (!is_new) return session.query(sql);
    if (const auto status = session.login({observer_user, "", database}); !status)
      return status.error();
    auto prepared = session.query(postgres_session_setup);
    if (prepared) return session.query(sql);
    session.close();
    return prepared;
  }

  static std::map<std::string, ListedTable> tables_in(const std::string& database,
                                                      const TextRows& columns) {
    enum Field : std::uint8_t {
      schema,
      table,
      persistence,
      has_children,
      column,
      type,
      not_null,
      generated,
      key,
      usual
    };
    std::map<std::string, ListedTable> tables;
    for (const auto& each : columns) {
      const auto row = texts_of(each);
      const auto name = row[schema] == "public" ? row[table] : row[schema] + "." + row[table];
      auto& listed = tables[format("{}.{}", database, name)];
      listed.source = sql_quoted(row[schema], '"') + "." + sql_quoted(row[table], '"');
      listed.table.schema.database = database;
      listed.table.schema.name = name;
      listed.table.is_volatile = row[persistence] == "u";
      if (row[has_children] == "t")
        listed.table.why_log_differs =
            Phrase("the WAL has the changes under the names of its partitions");
      if (const auto position = parse_number<int>(row[key]))
        listed.key[*position] = listed.columns.size();
      listed.columns.push_back(sql_quoted(row[column], '"'));
      using enum database::Column::Generation;
      add_column(listed.table,
                 {.name = row[column],
                  .type = postgres_type(row[type]),
                  .is_nullable = row[not_null] == "f",
                  .generation = row[generated].empty() ? none : stored},
                 row[usual]);
    }
    return tables;
  }

  database::SqlStatus read_database(const std::string& database, Reading& reading) {
    const auto marks = ask(database, "BEGIN READ ONLY; EXECUTE mark; SAVEPOINT start");
    if (!marks) return marks.error();
    const auto columns = ask(database, "EXECUTE columns");
    if (!columns) return columns.error();
    auto& snapshot = reading.snapshots.emplace_back(TablesSnapshot{database + "."});
    const auto mark = texts_of(marks->at(0));
    read_number(mark[0], snapshot.mark.offset);
    read_number(mark[1], snapshot.mark.next_xid);
    for (const auto& xid : list_value(mark[2]))
      read_number(xid, snapshot.mark.running_xids.emplace_back());
    for (auto& [name, listed] : tables_in(database, *columns)) {
      for (const auto& [position, column] : listed.key) add_key_column(listed.table, column);
      auto rows = ask(database, format("SELECT {} FROM {}", joined(listed.columns), listed.source));
      if (rows) {
        add_rows(snapshot.tables[name] = std::move(listed.table), std::move(*rows));
        continue;
      }
      if (!ask(database, "ROLLBACK TO start")) return rows.error();
      snapshot.unread.insert(name);
      // Not a lock timeout, and not a definition that has just changed.
      if (const auto& state = rows.error().sqlstate; state != "55P03" && !state.starts_with("42"))
        reading.damage = Phrase("table {} cannot be read: {}", name, rows.error().message);
    }
    return {};
  }

  LocalPort& port_;
  std::map<std::string, LocalSession> sessions_;
  std::string last_transactions_;  // txid_current_snapshot() before the last whole reading
};

}  // namespace

std::unique_ptr<ContentsReader> postgres_reader(LocalPort& port) {
  return std::make_unique<PostgresReader>(port);
}

}  // namespace logquake::scenario::real_database
