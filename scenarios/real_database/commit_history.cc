#include "scenarios/real_database/commit_history.h"

#include <algorithm>

#include "models/postgres/facts.h"
#include "scenarios/real_database/facts.h"

namespace logquake::scenario::real_database {
namespace {

std::vector<std::string> column_names(const ledger::ObservedTable& table) {
  std::vector<std::string> names;
  for (const auto& column : table.schema.columns) names.push_back(column.name);
  return names;
}

std::optional<database::RowImage> row_in(const Reading& reading, const std::string& table,
                                         const std::string& key) {
  for (const auto& snapshot : reading.snapshots) {
    const auto found = snapshot.tables.find(table);
    if (found != snapshot.tables.end() && found->second.rows.contains(key))
      return found->second.rows.at(key);
  }
  return std::nullopt;
}

/// Whether the table's rows say anything about which commits have survived.
bool is_evidence(const Reading& reading, const std::string& table) {
  return std::ranges::none_of(reading.snapshots, [&table](const TablesSnapshot& each) {
    return each.unread.contains(table) ||
           (each.tables.contains(table) && each.tables.at(table).is_volatile);
  });
}

/// A column that ALTER TABLE has added or dropped is no update.
bool has_new_value(const database::RowImage& before, const database::RowImage& now) {
  return std::ranges::any_of(now, [&before](const auto& cell) {
    const auto old = std::ranges::find(before, cell.column, &database::ColumnImage::column);
    return old != before.end() && old->value != cell.value;
  });
}

}  // namespace

void CommitHistory::add(sim::Node& node, TablesSnapshot snapshot, bool truncates,
                        std::uint32_t connection) {
  auto& tables = observed_->tables;
  ledger::ObservedCommit commit{last_commit_ + 1, snapshot.prefix, snapshot.mark};
  std::erase_if(tables, [&](const auto& each) {
    const auto& name = each.first;
    if (!name.starts_with(snapshot.prefix) || snapshot.tables.contains(name) ||
        snapshot.unread.contains(name))
      return false;
    for (const auto& [key, row] : each.second.rows) commit.changes.push_back({name, key, row});
    node.record(database::TableEmptied{name, true});
    return true;
  });
  std::int64_t rows = 0;
  for (auto& [name, table] : snapshot.tables) {
    const bool is_emptied =
        table.rows.empty() && (truncates || (table.is_volatile && !observed_->is_up));
    rows += add_table(node, name, std::move(table), is_emptied, commit);
  }
  const auto previous = std::exchange(last_mark_, snapshot.mark);
  if (commit.changes.empty()) return;
  observed_->commits.push_back(std::move(commit));
  const database::CommitNumber number(++last_commit_);
  if (!last_mark_.file.empty())
    node.record(database::GroupLogged{number, last_mark_.gtid, last_mark_.file,
                                      previous.file == last_mark_.file ? previous.offset : 0,
                                      std::make_shared<Bytes>()});
  node.record(database::TransactionCommitted{number, rows, connection});
  if (!snapshot.prefix.empty()) node.record(postgres::CommitVisible{.commit = number});
}

std::int64_t CommitHistory::add_table(sim::Node& node, const std::string& name,
                                      ledger::ObservedTable now, bool is_emptied,
                                      ledger::ObservedCommit& commit) {
  auto& table = observed_->tables[name];
  const auto old = std::exchange(table, std::move(now));
  if (old.schema.columns.empty())
    node.record(database::TableCreated{name, column_names(table)});
  else if (column_names(old) != column_names(table))
    node.record(database::TableAltered{name, column_names(table)});
  if (is_emptied && !old.rows.empty()) node.record(database::TableEmptied{name, false});

  const database::CommitNumber number(commit.number);
  std::int64_t events = 0;
  const auto record = [&](const auto& event) {
    ++events;
    node.record(event);
  };
  for (const auto& [key, before] : old.rows) {
    const auto row = table.rows.find(key);
    if (row != table.rows.end() && row->second == before) continue;
    commit.changes.push_back({name, key, before});
    if (row == table.rows.end() && !is_emptied)
      record(database::RowDeleted{number, name, key, before});
    if (row != table.rows.end() && has_new_value(before, row->second))
      record(database::RowUpdated{number, name, key, key, before, row->second});
  }
  for (const auto& [key, row] : table.rows) {
    if (old.rows.contains(key)) continue;
    commit.changes.push_back({name, key, std::nullopt});
    record(database::RowInserted{number, name, key, row});
  }
  return events;
}

void CommitHistory::recover(sim::Node& node, const Reading& reading, const Unanswered& unanswered,
                            const Grant& grant) {
  // An unanswered DELETE of the newest row looks like the loss of its INSERT, and must be no violation.
  const bool is_explained = explains(unanswered, reading);
  const auto nearest = grant || !is_explained ? nearest_commit(reading) : last_commit_;
  const bool has_lost = nearest < last_commit_;
  auto damaged = differences_from(reading);
  take_back_to(nearest);
  observed_->loss = grant ? AllowedBy(CauseEntry(grant.cause, {}), grant.allowed_by) : AllowedBy();
  node.record(database::Recovered{database::CommitNumber(last_commit_)});

  if (is_explained) return;
  if (grant || !has_lost) {
    // The flow has counted the lost commits, and a new row may come from a job inside the server.
    damaged = differences_from(reading);
    std::erase_if(damaged, [&tables = observed_->tables](const auto& row) {
      return !tables.contains(row.first) || !tables.at(row.first).rows.contains(row.second);
    });
  }
  if (!damaged.empty())
    node.record(
        RowsDamaged{std::ssize(damaged), damaged.begin()->first, damaged.begin()->second, grant});
}

CommitHistory::RowNames CommitHistory::differences_from(const Reading& reading) const {
  RowNames names;
  for (const auto& snapshot : reading.snapshots) {
    for (const auto& [name, table] : snapshot.tables) {
      for (const auto& [key, row] : table.rows) names.emplace(name, key);
    }
  }
  for (const auto& [name, table] : observed_->tables) {
    for (const auto& [key, row] : table.rows) {
      if (row_in(reading, name, key) == row)
        names.erase({name, key});
      else
        names.emplace(name, key);
    }
  }
  std::erase_if(names, [&reading](const auto& row) { return !is_evidence(reading, row.first); });
  return names;
}

// A log loses its tail, so the tables are as after some earlier commit. Of equal ones, the latest counts.
std::int64_t CommitHistory::nearest_commit(const Reading& reading) const {
  auto different = differences_from(reading);
  auto fewest = different.size();
  auto nearest = last_commit_;
  for (auto commit = observed_->commits.rbegin(); commit != observed_->commits.rend() && fewest > 0;
       ++commit) {
    if (commit->is_lost) continue;
    for (const auto& [table, key, before] : commit->changes) {
      if (row_in(reading, table, key) == before)
        different.erase({table, key});
      else if (is_evidence(reading, table))
        different.emplace(table, key);
    }
    if (different.size() >= fewest) continue;
    fewest = different.size();
    nearest = commit->number - 1;
  }
  return nearest;
}

// An INSERT may be an upsert, but it removes no row. InnoDB shows its row before the log is synced, though.
bool CommitHistory::explains(const Unanswered& unanswered, const Reading& reading) const {
  if (unanswered.reach != Reach::inserts) return unanswered.reach > Reach::inserts;
  auto different = differences_from(reading);
  for (const auto& commit : observed_->commits) {
    if (commit.is_lost || commit.number <= unanswered.since) continue;
    for (const auto& change : commit.changes) different.erase({change.table, change.key});
  }
  return std::ranges::all_of(different, [&reading](const auto& row) {
    return row_in(reading, row.first, row.second).has_value();
  });
}

void CommitHistory::take_back_to(std::int64_t commit) {
  for (auto each = observed_->commits.rbegin(); each != observed_->commits.rend(); ++each) {
    if (each->number <= commit || std::exchange(each->is_lost, true)) continue;
    for (const auto& [table, key, before] : each->changes) {
      auto& rows = observed_->tables[table].rows;
      if (before)
        rows[key] = *before;
      else
        rows.erase(key);
    }
  }
  last_commit_ = commit;
}

}  // namespace logquake::scenario::real_database
