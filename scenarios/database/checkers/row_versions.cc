#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "models/database/facts.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/database/checkers/checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using database::CommitNumber;
using database::RowImage;

/// Columns that one of them lacks were added meanwhile.
bool is_same(const RowImage& known, const RowImage& now) {
  return std::all_of(known.begin(), known.end(), [&now](const database::ColumnImage& column) {
    const auto found = std::find_if(now.begin(), now.end(), [&column](const auto& other) {
      return other.column == column.column;
    });
    return found == now.end() || found->value == column.value;
  });
}

class RowsFollowTheirVersions : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::RowInserted, database::RowUpdated, database::RowDeleted,
                       database::TransactionCommitted, database::TableEmptied,
                       database::Recovered>();
    if (const auto* inserted = event.as<database::RowInserted>()) {
      auto& server = servers_[event.node];
      if (!server.is_news(inserted->commit)) return;
      auto& row = server.tables[inserted->table][inserted->key];
      if (row.exists) {
        findings.violation("C-INV-81",
                           Phrase("{}: {} is inserted with the same key as the existing row {}",
                                  inserted->table, to_text(inserted->row), to_text(row.image)));
      }
      row = {inserted->commit, inserted->row, true};
      ++changes_;
    } else if (const auto* updated = event.as<database::RowUpdated>()) {
      auto& server = servers_[event.node];
      if (!server.is_news(updated->commit)) return;
      auto& table = server.tables[updated->table];
      begin_from(table, updated->table, updated->key_before, updated->before, findings);
      if (updated->key != updated->key_before) table[updated->key_before] = {updated->commit, {}};
      table[updated->key] = {updated->commit, updated->row, true};
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      auto& server = servers_[event.node];
      if (!server.is_news(deleted->commit)) return;
      auto& table = server.tables[deleted->table];
      begin_from(table, deleted->table, deleted->key, deleted->row, findings);
      table[deleted->key] = {deleted->commit, {}};
    } else if (const auto* committed = event.as<database::TransactionCommitted>()) {
      auto& last = servers_[event.node].last;
      last = std::max(last, committed->commit);
    } else if (const auto* emptied = event.as<database::TableEmptied>()) {
      servers_[event.node].tables.erase(emptied->table);
    } else if (const auto* recovered = event.as<database::Recovered>()) {
      recover(servers_[event.node], recovered->last_commit, damage_.has_struck(event.node_name));
    }
    damage_.on_fact(event);
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise("C-INV-80",
                     Phrase("{} row changes, each made to the last committed version", changes_));
  }

 private:
  struct Version {
    CommitNumber commit{};
    RowImage image{};
    bool exists = false;
  };
  using Rows = CachedMap<std::string, Version>;
  struct Server {
    CachedMap<std::string, Rows> tables;
    CommitNumber last{};  // that was stated

    /// A recovery may state again what was stated before it.
    bool is_news(CommitNumber commit) const { return commit > last; }
  };

  void begin_from(const Rows& table, const std::string& name, const std::string& key,
                  const RowImage& before, Findings& findings) {
    ++changes_;
    const auto known = table.find(key);
    if (known == table.end()) return;  // from before the run
    if (known->second.exists && is_same(known->second.image, before)) return;
    findings.violation(
        "C-INV-80", Phrase("{}: a change starts from {}, but {}", name, to_text(before),
                           known->second.exists
                               ? Phrase("commit {} had written {}", known->second.commit,
                                        to_text(known->second.image))
                               : Phrase("commit {} had deleted that row", known->second.commit)));
  }

  /// What the settings let a power loss take is unknown from here on.
  static void recover(Server& server, CommitNumber last, bool is_disk_damaged) {
    if (is_disk_damaged) server.tables.clear();
    for (auto& [name, rows] : server.tables)
      erase_if(rows, [last](const auto& entry) { return entry.second.commit > last; });
    server.last = std::min(server.last, last);
  }

  std::map<sim::NodeId, Server> servers_;
  DiskDamage damage_;
  std::int64_t changes_ = 0;
};

}  // namespace

CheckerFactory rows_follow_their_versions() {
  return {"rows-follow-their-versions", [] { return std::make_unique<RowsFollowTheirVersions>(); }};
}

}  // namespace logquake::scenario
