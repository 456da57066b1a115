// What each database server has committed, and the way to its tables when the run is over.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/database/binlog/binary_log.h"
#include "models/database/facts.h"
#include "models/database/values/engine_kind.h"
#include "models/database/values/schema.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/outcome.h"
#include "sim/base/cached_map.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario::ledger {

/// A place in a database's log, of which the ledger needs only the order.
struct LogPosition {
  std::string segment;  // empty for a log that has only offsets
  std::int64_t offset = 0;
  auto operator<=>(const LogPosition&) const = default;
};

/// What one commit did to one primary key.
struct KeyChange {
  enum class Kind : std::uint8_t { insert, update, erase, truncate };
  Kind kind = Kind::insert;
  std::int64_t commit = 0;
  std::int32_t events = 1;  // one transaction may change a row several times
  sim::EventId fact{};
  Instant at{};

  bool removes() const { return kind == Kind::erase || kind == Kind::truncate; }
};

struct KeyHistory {
  std::vector<KeyChange> changes{};
  std::vector<database::RowImage> older{};       // the current version is in the table itself
  std::shared_ptr<const Outcome> lost_commit{};  // why a change of this row is gone
  database::RowImage newest{};                   // only if the server keeps lost rows
  sim::EventId renamed{};  // the last time that RENAME TABLE brought the row along
};

/// A version of a row that was committed, and that the server has lost.
struct LostRow {
  std::string key;
  database::RowImage row;
  std::shared_ptr<const Outcome> why;
};

struct TableHistory {
  std::vector<std::string> columns{};  // as facts define them: "id int(11)"
  std::map<sim::EventId, std::vector<std::string>> definitions{};  // all values of `columns`
  CachedMap<std::string, KeyHistory> keys{};
  std::map<std::int64_t, std::int64_t> changed{};  // rows, by commit
  std::vector<LostRow> lost_rows{};
  bool was_redefined = false;  // by ALTER TABLE or RENAME TABLE
  bool was_emptied = false;
  sim::EventId last_emptied{};
  bool had_foreign_keys = false;
  bool has_counter_gone_back = false;  // AUTO_INCREMENT, in a restart that lost no commit
};

/// A table as it is now, read from the server's storage engine.
struct TableContents {
  database::TableSchema schema;
  std::map<std::string, database::RowImage> rows;
};

class PostgresState;
struct ObservedDatabase;

/// A PostgreSQL primary and its standbys are one Server: it follows a failover, under its first name.
class Server {
 public:
  /// Without `keeps_history` only commits are counted.
  Server(std::string name, bool keeps_history)
      : name_(std::move(name)), keeps_history_(keeps_history) {}
  void on_fact(const sim::TraceEvent& event, bool has_disk_faults);
  void lose_disk(sim::EventId fact);

  const std::string& name() const { return name_; }
  const database::EngineKind& engine_kind() const {
    return postgres_ != nullptr ? database::postgres_engine : database::mariadb_engine;
  }
  bool is_up() const;
  /// Null for a model.
  const ObservedDatabase* observed() const { return observed_.get(); }
  /// MariaDB's. Null while the server is down.
  std::shared_ptr<const database::Engine> engine() const { return engine_.lock(); }
  std::vector<std::string> table_names() const;
  std::optional<TableContents> contents(const std::string& table) const;
  /// The columns of the table's primary key; empty where there is none, or the server is down.
  std::vector<std::string> key_columns(const std::string& table) const;
  const TableHistory& history(const std::string& table) const;

  std::int64_t last_commit() const { return last_commit_; }
  bool has_binary_log() const { return has_binary_log_; }
  bool is_replica() const { return is_replica_; }
  /// The commit whose transaction begins at that place of the binary log.
  std::optional<std::int64_t> commit_at(const LogPosition& position) const;
  /// The last commit that lies before that place. A snapshot without a lock reads its GTID after its
  /// position, and streaming goes on from the GTID: commits up to `gtid` count as before, too.
  std::int64_t commit_before(const LogPosition& position, const std::string& gtid = {}) const;
  /// Where the commit's transaction began in the binary log; nothing if it was never logged.
  std::optional<LogPosition> position_of(std::int64_t commit) const;
  /// Whether a session made the commit with sql_log_bin=0.
  bool bypassed_log(std::int64_t commit) const { return unlogged_.contains(commit); }
  /// Whether the binary log got every row that the commit changed in the table.
  bool is_logged(const std::string& table, std::int64_t commit) const;
  /// Rows changed by the logged transactions, and by those of them that come after `gtid`.
  std::pair<std::int64_t, std::int64_t> logged_rows(const std::string& gtid) const;

  /// Why committed rows are gone; nothing where none is.
  const std::optional<Outcome>& last_loss() const { return last_loss_; }
  /// Why a commit of the table's copy of a row is gone; null if none is. `key` is that of the original,
  /// which has `key_size` columns.
  const Outcome* loss_of_copy(const std::string& table, const std::string& key,
                              std::size_t key_size) const;
  /// The reset or crash that took the change from the binary log, or that gave it a position which
  /// readers had passed; null if none did.
  const Outcome* log_damage(const KeyChange& change) const;
  /// The last such event before `fact`; null if there is none.
  const Outcome* log_damage_before(sim::EventId fact) const;
  bool has_log_damage() const { return !log_damages_.empty(); }
  /// Null if the commit was never logged.
  const database::GroupLogged* group_of(std::int64_t commit) const;
  bool is_logged_after(std::int64_t commit, const std::string& gtid) const;
  /// From its clients to the server: every committed row change.
  report::Flow commit_flow() const;

 private:
  struct LogDamage {
    Outcome why;
    std::uint64_t kept = 0;     // the last GTID sequence number that the log still has
    std::uint64_t reached = 0;  // and the last that it had
    LogPosition end{};          // before a reset
  };

  void open_log(const database::LogOpened& opened, sim::EventId fact);
  void change(const std::string& table, const std::string& key, KeyChange change,
              const database::RowImage* before);
  void lose_commits_after(std::int64_t commit, const Outcome& why);
  void compare_counters();
  void define(const std::string& table, const std::vector<std::string>& columns, sim::EventId fact);
  void note_foreign_keys();
  void on_definition(const sim::TraceEvent& event);
  friend class Databases;

  std::string name_;
  bool keeps_history_;
  bool keeps_lost_rows_ = false;
  std::weak_ptr<const database::Engine> engine_;
  std::shared_ptr<PostgresState> postgres_;
  CachedMap<std::string, TableHistory, std::less<>> tables_;
  TableHistory no_history_;
  std::string created_;  // the table that the present statement has made or renamed
  std::int64_t last_commit_ = 0;
  std::map<std::int64_t, std::int64_t> rows_;  // changed, by commit
  std::map<std::int64_t, database::GroupLogged> groups_;
  std::map<LogPosition, std::int64_t> positions_;
  std::set<std::int64_t> unlogged_;
  std::int32_t flush_log_at_commit_ = 1;
  std::int64_t sync_binlog_ = 1;
  bool has_disk_faults_ = false;
  bool has_binary_log_ = false;
  bool is_replica_ = false;
  report::Flow flow_{};
  std::optional<Outcome> last_loss_;
  std::string last_gtid_;
  LogPosition last_position_;
  std::vector<LogDamage> log_damages_;
  std::shared_ptr<const ObservedDatabase> observed_;
};

class Databases {
 public:
  void add(const std::string& node, bool keeps_history) {
    servers_.try_emplace(node, node, keeps_history);
  }
  /// `primary` is empty, or was added before.
  void add_postgres(const std::string& node, const std::string& primary, bool keeps_history);
  void on_fact(const sim::TraceEvent& event);
  /// Fills TableHistory::lost_rows, at the price of a copy of each changed row.
  void keep_lost_rows() {
    for (auto& [name, server] : servers_) server.keeps_lost_rows_ = true;
  }
  /// Null for a machine that is no database server.
  const Server* find(std::string_view node) const;
  const std::map<std::string, Server, std::less<>>& servers() const { return servers_; }

 private:
  std::map<std::string, Server, std::less<>> servers_;
  std::map<std::string, std::string, std::less<>> primaries_;  // by PostgreSQL standby
  DiskDamage damage_;
  sim::KindFilter kinds_;
};

}  // namespace logquake::scenario::ledger
