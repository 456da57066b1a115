// PG-INV-2 and PG-INV-3: replays the committed changes, and compares the servers with the result.
#include <algorithm>

#include "models/database/facts.h"
#include "models/postgres/storage/engine.h"
#include "scenarios/database/excuses.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// Zero stands for no row.
std::size_t digest_of_row(const database::RowImage& row) {
  std::size_t digest = 1;
  for (const auto& column : row)
    digest = digest * 31 + std::hash<std::optional<std::string>>()(column.value);
  return digest | 1U;
}

class TablesEqualWal : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::RowInserted, database::RowUpdated, database::RowDeleted,
                       database::TableCreated, database::TableAltered, database::TableEmptied,
                       postgres::CommitVisible, database::Recovered, postgres::Started,
                       postgres::Promoted>();
    if (!follow(event)) return;
    if (const auto* inserted = event.as<database::RowInserted>()) {
      change(event, inserted->table, inserted->key, 0,
             {inserted->commit, digest_of_row(inserted->row)});
    } else if (const auto* updated = event.as<database::RowUpdated>()) {
      auto before = digest_of_row(updated->before);
      if (updated->key != updated->key_before)
        change(event, updated->table, updated->key_before, std::exchange(before, 0),
               {updated->commit, 0});
      change(event, updated->table, updated->key, before,
             {updated->commit, digest_of_row(updated->row)});
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      change(event, deleted->table, deleted->key, digest_of_row(deleted->row),
             {deleted->commit, 0});
    } else if (event.as<postgres::CommitVisible>() != nullptr) {
      end_commit(findings);
    } else if (const auto* created = event.as<database::TableCreated>()) {
      redefine(created->table);
    } else if (const auto* altered = event.as<database::TableAltered>()) {
      redefine(altered->table);
    } else if (const auto* emptied = event.as<database::TableEmptied>()) {
      redefine(emptied->table);
    } else if (const auto* recovered = event.as<database::Recovered>()) {
      rewind(recovered->last_commit);
    } else if (event.as<postgres::Started>() != nullptr ||
               event.as<postgres::Promoted>() != nullptr) {
      compare(event.node_name, findings);
      if (event.as<postgres::Started>() != nullptr) end_commit(findings);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    for (const auto& [name, member] : servers().members()) compare(name, findings);
    findings.promise("PG-INV-2",
                     Phrase("{}: {} rows compared with a replay", servers().primary(), compared_));
  }

 private:
  struct Version {
    postgres::CommitNumber commit;
    std::size_t digest;
  };
  struct Table {
    postgres::CommitNumber since{};
    CachedMap<std::string, std::vector<Version>> rows{};
  };

  void change(const sim::TraceEvent& event, const std::string& name, const std::string& key,
              std::size_t before, Version after) {
    const auto table = tables_.find(name);
    if (table == tables_.end()) return;
    auto& versions = table->second.rows[key];
    if ((versions.empty() ? 0 : versions.back().digest) != before)
      stale_changes_.try_emplace(name, event.id);
    versions.push_back(after);
  }

  /// With fsync=off a primary only loses a suffix of its WAL, but a standby may have replayed that.
  Grant excuse_for(std::string_view node) const {
    const bool was_standby = node != servers().primary() || servers().timeline() > 1;
    return was_standby || servers().damage().excuse != &excuses::pg_fsync_off ? servers().damage()
                                                                              : Grant{};
  }

  /// DDL can rewrite rows, so the replay begins anew from what the commit leaves.
  void redefine(const std::string& name) {
    tables_.erase(name);
    stale_changes_.erase(name);
    lacks_tables_ = true;
  }

  void end_commit(Findings& findings) {
    for (const auto& [name, fact] : std::exchange(stale_changes_, {})) {
      findings.breach(
          {"PG-INV-3",
           report::Harm::divergence,
           Phrase("a change of {} does not start from the row's last committed version", name),
           {},
           1,
           {fact}},
          excuse_for(servers().primary()));
    }
    const auto running = lacks_tables_ ? servers().inspector() : nullptr;
    if (!running) return;
    lacks_tables_ = false;
    for (const auto& defined : running->engine().catalog().all<postgres::TableDefinition>()) {
      if (defined->relkind != 'r' || defined->is_unlogged || tables_.contains(defined->label()))
        continue;
      auto& table = tables_[defined->label()];
      table.since = running->last_commit();
      for (const auto& [key, row] : running->rows(defined->label()))
        table.rows[key] = {{table.since, digest_of_row(row)}};
    }
  }

  void rewind(postgres::CommitNumber last) {
    std::erase_if(tables_, [last](const auto& each) { return each.second.since > last; });
    lacks_tables_ = true;
    for (auto& [name, table] : tables_) {
      for (auto& [key, versions] : table.rows)
        std::erase_if(versions, [last](const Version& each) { return each.commit > last; });
    }
  }

  void compare(std::string_view node, Findings& findings) {
    const auto running = servers().member(node).inspector.lock();
    if (!running || servers().member(node).is_replaced) return;
    // A standby on an earlier timeline may have commits that are no longer in the history.
    if (running->wal().timeline != servers().timeline()) return;
    const auto last = running->last_commit();
    for (const auto& [name, table] : tables_) {
      if (table.since > last) continue;
      const auto key = first_difference(table, last, running->rows(name));
      if (!key) continue;
      findings.breach({"PG-INV-2",
                       report::Harm::divergence,
                       Phrase("{} on {} differs from a replay of the commits up to {}, at key {}",
                              name, node, last, *key),
                       {report::table_scope(name)}},
                      excuse_for(node));
    }
  }

  std::optional<std::string> first_difference(const Table& table, postgres::CommitNumber last,
                                              std::map<std::string, database::RowImage> rows) {
    compared_ += std::ssize(rows);
    for (const auto& [key, versions] : table.rows) {
      const auto version =
          std::find_if(versions.rbegin(), versions.rend(),
                       [last](const Version& each) { return each.commit <= last; });
      const auto row = rows.extract(key);
      if ((row ? digest_of_row(row.mapped()) : 0) !=
          (version == versions.rend() ? 0 : version->digest))
        return key;
    }
    return rows.empty() ? std::nullopt : std::optional(rows.begin()->first);
  }

  std::map<std::string, Table> tables_;
  std::map<std::string, sim::EventId> stale_changes_;  // by table
  bool lacks_tables_ = true;
  std::int64_t compared_ = 0;
};

}  // namespace

CheckerFactory postgres_tables_equal_wal(const KafkaPlan& plan) {
  return for_each_primary<TablesEqualWal>("postgres-tables-equal-wal", plan);
}

}  // namespace logquake::scenario
