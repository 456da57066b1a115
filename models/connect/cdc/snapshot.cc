#include "models/connect/cdc/snapshot.h"

#include <utility>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/defects.h"
#include "models/database/values/character_sets.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

class Snapshot {
 public:
  Snapshot(Capture& capture, SnapshotOf what)
      : capture_(capture),
        events_(capture.events),
        what_(what),
        mistakes_{.reads_position_last = capture.context.node.has(position_after_snapshot)} {}

  Status take() {
    const std::string& locking = capture_.settings.locking_mode;
    Status status =
        run(format("SET SESSION time_zone = '+00:00', lock_wait_timeout = {}, tx_isolation = "
                   "'REPEATABLE-READ', autocommit = 0",
                   capture_.settings.lock_timeout / 1s));
    if (status && locking != "none") status = run("FLUSH TABLES WITH READ LOCK");
    if (status) status = read_position(events_.offset.start.file.empty());
    if (status) status = read_structures();
    // The rows' view is made only by the first SELECT, after this (C-DBZ-32).
    if (status && locking == "minimal") status = run("UNLOCK TABLES");
    if (status) status = tell_structures();
    if (status && what_ == SnapshotOf::everything) status = read_rows();
    if (status && mistakes_.reads_position_last) status = read_position(true);
    if (status) status = run("UNLOCK TABLES");
    if (status) status = run("COMMIT");
    if (status) finish();
    return status;
  }

 private:
  struct Mistakes {
    bool reads_position_last = false;
  };
  struct Definition {
    std::string database;
    std::string ddl;
  };
  struct TableRows {
    std::string database;
    std::string name;
    std::vector<database::Row> rows{};
  };

  Status run(const std::string& sql) {
    const auto answer = capture_.ask(sql);
    return answer ? Status() : answer.error();
  }

  // A stored position is kept, and what has changed since is streamed afterwards (C-DBZ-37).
  Status read_position(bool is_asked) {
    CdcOffset& offset = events_.offset;
    if (is_asked) offset = {};
    offset.is_in_snapshot = true;
    offset.seconds = capture_.context.node.wall_clock().time_since_epoch() / 1s;
    if (is_asked) {
      const auto status = capture_.ask("SHOW MASTER STATUS");
      if (!status) return status.error();
      const auto gtids = capture_.ask(capture_.has_gtid_sets ? "SELECT @@gtid_executed"
                                                             : "SELECT @@gtid_binlog_pos");
      if (!gtids) return gtids.error();
      offset.start = {to_string(status->front()[0]), *status->front()[1].as<std::int64_t>()};
      offset.gtids = capture_.settings.flavour == "mariadb" || capture_.has_gtid_sets
                         ? to_string(gtids->front()[0])
                         : "";
    }
    events_.stage = "true";
    events_.origin = {.position = offset.start};
    return {};
  }

  Status read_structures() {
    const auto server = capture_.ask("SELECT @@character_set_server, @@collation_server");
    if (!server) return server.error();
    drops_.push_back({{},
                      format("SET character_set_server={}, collation_server={}", server->front()[0],
                             server->front()[1])});
    const auto databases = capture_.ask(
        "SELECT schema_name, default_collation_name FROM information_schema.schemata ORDER BY 1");
    if (!databases) return databases.error();
    for (const database::Row& row : *databases) {
      if (!capture_.settings.keeps_ddl(to_string(row[0]), {})) continue;
      if (auto status = read_database(to_string(row[0]), to_string(row[1])); !status) return status;
    }
    return {};
  }

  Status read_database(const std::string& name, const std::string& collation) {
    const std::string quoted = database::quoted_name(name);
    creations_.push_back({name, "DROP DATABASE IF EXISTS " + quoted});
    creations_.push_back({name, format("CREATE DATABASE {} CHARSET {} COLLATE {}", quoted,
                                       database::character_set_of(collation), collation)});
    creations_.push_back({name, "USE " + quoted});
    const auto tables =
        capture_.ask(format("SHOW FULL TABLES IN {} WHERE Table_Type = 'BASE TABLE'", quoted));
    if (!tables) return tables.error();
    for (const database::Row& row : *tables) {
      const std::string table = to_string(row[0]);
      if (!capture_.settings.keeps_ddl(name, table)) continue;
      const std::string full_name = format("{}.{}", quoted, database::quoted_name(table));
      const auto shown = capture_.ask("SHOW CREATE TABLE " + full_name);
      if (!shown) return shown.error();
      drops_.push_back({name, "DROP TABLE IF EXISTS " + full_name});
      creations_.push_back({name, to_string(shown->front()[1])});
      if (capture_.settings.captures(name, table)) tables_.push_back({name, table});
    }
    return {};
  }

  Status tell_structures() {
    for (const auto* definitions : {&drops_, &creations_}) {
      for (const auto& [database, ddl] : *definitions) {
        if (auto status = capture_.define(database, ddl); !status) return status;
      }
    }
    return {};
  }

  Status read_rows() {
    for (TableRows& table : tables_) {
      std::string columns;
      for (const database::Column& column : structure_of(table).columns)
        columns += (columns.empty() ? "" : ", ") + database::quoted_name(column.name);
      auto rows = capture_.ask(format("SELECT {} FROM {}.{}", columns,
                                      database::quoted_name(table.database),
                                      database::quoted_name(table.name)));
      if (!rows) return rows.error();
      table.rows = std::move(*rows);
    }
    return {};
  }

  const database::TableSchema& structure_of(const TableRows& table) const {
    const database::TableSchema* structure = capture_.structures.find(table.database, table.name);
    LOGQUAKE_CHECK(structure != nullptr, "what SHOW CREATE TABLE prints makes that table");
    return *structure;
  }

  // C-DBZ-15, 37, 38.
  void finish() {
    events_.now = capture_.context.node.wall_clock();
    std::int64_t total = 0;
    for (const TableRows& table : tables_) total += std::ssize(table.rows);
    std::int64_t done = 0;
    for (const TableRows& table : tables_) {
      for (const database::Row& row : table.rows) {
        ++done;
        events_.stage =
            snapshot_stage(done, total, &row == &table.rows.front(), &row == &table.rows.back());
        events_.offset.is_in_snapshot = done < total;
        events_.add_read(structure_of(table), row);
      }
    }
    events_.offset.is_in_snapshot = false;
    if (total == 0 && !events_.records.empty())
      events_.records.back().source_offset = events_.offset.json();
    if (capture_.settings.heartbeat_interval > Duration::zero()) events_.add_heartbeat();
    if (what_ == SnapshotOf::lost_history) return;
    capture_.context.node.record(SnapshotTaken{
        capture_.context.id.connector, events_.offset.start.file, events_.offset.start.offset,
        std::ssize(tables_), total, events_.offset.gtids});
  }

  Capture& capture_;
  BinlogEvents& events_;
  SnapshotOf what_;
  const Mistakes mistakes_;
  std::vector<Definition> drops_;
  std::vector<Definition> creations_;
  std::vector<TableRows> tables_;
};

}  // namespace

Status take_snapshot(Capture& capture, SnapshotOf what) { return Snapshot(capture, what).take(); }

}  // namespace logquake::connect
