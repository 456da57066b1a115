// What is known of a real database server: its tables, and the commits that its readings have shown.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "models/database/facts.h"
#include "models/database/values/schema.h"
#include "scenarios/common/cause.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

/// How far the server's log had come when its tables were read.
struct LogMark {
  std::string file{};       // of the binary log
  std::int64_t offset = 0;  // in that file, or PostgreSQL's LSN
  std::string gtid{};
  std::int64_t next_xid = 0;
  std::vector<std::int64_t> running_xids{};
};

struct ObservedTable {
  database::TableSchema schema{};
  std::map<std::string, database::RowImage> rows{};
  bool is_volatile = false;  // a crash empties it: UNLOGGED, or ENGINE=MEMORY
  Phrase why_log_differs{};  // from the changes of its rows; empty if it does not
};

/// All that changed between two readings: one transaction, or a few that committed together.
struct ObservedCommit {
  struct Change {
    std::string table;
    std::string key;
    std::optional<database::RowImage> before;
  };
  std::int64_t number = 0;  // used again after a loss
  std::string prefix{};     // of the tables that were read: "shop." for PostgreSQL
  LogMark mark{};
  std::vector<Change> changes{};
  bool is_lost = false;
};

struct ObservedDatabase {
  std::map<std::string, ObservedTable> tables;
  std::vector<ObservedCommit> commits;
  bool is_up = false;
  AllowedBy loss;  // of the commits that the last recovery lacked

  /// The commit with the binlog event at that place or, without a file, with that transaction id.
  /// Nothing if it is lost or unknown.
  std::optional<std::int64_t> commit_at(const std::string& table, const std::string& file,
                                        std::int64_t offset) const {
    const auto found = std::ranges::find_if(commits, [&](const ObservedCommit& each) {
      const auto& mark = each.mark;
      if (!file.empty()) return std::tie(file, offset) < std::tie(mark.file, mark.offset);
      return !each.is_lost && table.starts_with(each.prefix) && offset < mark.next_xid &&
             !contains(mark.running_xids, offset);
    });
    return found == commits.end() || found->is_lost ? std::nullopt : std::optional(found->number);
  }

  /// The last commit that a snapshot at that binlog position or LSN has.
  std::int64_t commit_before(const std::string& file, std::int64_t offset) const {
    std::int64_t last = 0;
    for (const auto& each : commits) {
      if (!each.is_lost && std::tie(each.mark.file, each.mark.offset) <= std::tie(file, offset))
        last = each.number;
    }
    return last;
  }
};

/// The events of its recovery follow, and then database::ServerStarted.
struct RealDatabaseOpened {
  static constexpr std::string_view kind = "database.real-server-opened";
  static constexpr sim::Level level = sim::Level::info;
  std::string version{};  // "PostgreSQL 15.18"
  std::shared_ptr<const ObservedDatabase> observed{};
  LOGQUAKE_FIELDS(version);
  std::string sentence() const { return format("the real {} answers queries", version); }
};

}  // namespace logquake::scenario::ledger
