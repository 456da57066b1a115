#include "scenarios/connect/views/table_rows.h"

#include <algorithm>
#include <utility>

#include "scenarios/connect/views/row_images.h"

namespace logquake::scenario {

void TableRows::on_fact(const sim::TraceEvent& event) {
  if (follow_rename(event)) return;
  const auto is_news = [&](const auto* fact) {
    if (fact == nullptr || fact->table != table_ || stated_.contains(fact->commit)) return false;
    server_ = event.node;
    ++changed_[fact->commit];
    return true;
  };
  if (const auto* inserted = event.as<database::RowInserted>(); is_news(inserted)) {
    change(inserted->key, {inserted->row, inserted->commit, event.id});
  } else if (const auto* updated = event.as<database::RowUpdated>(); is_news(updated)) {
    if (updated->key_before != updated->key)
      change(updated->key_before, {{}, updated->commit, event.id});
    change(updated->key, {updated->row, updated->commit, event.id});
  } else if (const auto* deleted = event.as<database::RowDeleted>(); is_news(deleted)) {
    change(deleted->key, {{}, deleted->commit, event.id});
  } else if (keys_.empty() || event.node != server_) {
    return;
  } else if (const auto* committed = event.as<database::TransactionCommitted>()) {
    if (changed_.contains(committed->commit)) stated_.insert(committed->commit);
  } else if (const auto* emptied = event.as<database::TableEmptied>()) {
    if (emptied->table != table_) return;
    emptied_ = event.id;
    for (auto& [key, versions] : keys_) versions.push_back({{}, versions.back().commit, event.id});
  } else if (const auto* recovered = event.as<database::Recovered>()) {
    const auto lost = stated_.upper_bound(recovered->last_commit);
    for (auto& [key, versions] : keys_) {
      if (versions.back().commit <= recovered->last_commit) continue;
      versions.back().is_lost = true;
      lost_.insert(key);
    }
    stated_.erase(lost, stated_.end());
  }
}

bool TableRows::follow_rename(const sim::TraceEvent& event) {
  const auto before = std::exchange(rename_, Rename::none);
  if (const auto* emptied = event.as<database::TableEmptied>()) {
    if (emptied->dropped && emptied->table != table_) rename_ = Rename::other_dropped;
  } else if (const auto* created = event.as<database::TableCreated>()) {
    if (before == Rename::other_dropped && created->table == table_) rename_ = Rename::rows_follow;
  }
  if (before != Rename::rows_follow) return false;
  const auto* inserted = event.as<database::RowInserted>();
  if (inserted == nullptr || inserted->table != table_) return false;
  rename_ = Rename::rows_follow;
  server_ = event.node;
  Versions& versions = keys_[inserted->key];
  // A row that the old table had, too, is unchanged: new columns are NULL, as after ADD COLUMN.
  if (versions.size() > 1 && versions.back().fact == emptied_ &&
      versions[versions.size() - 2].row) {
    const auto& old = *versions[versions.size() - 2].row;
    const bool is_same = std::ranges::all_of(inserted->row, [&old](const auto& column) {
      const auto* known = find_column(old, column.column);
      return known == nullptr ? !column.value : known->value == column.value;
    });
    if (is_same) {
      versions.pop_back();
      return true;
    }
  }
  versions.push_back(
      {.row = inserted->row, .commit = inserted->commit, .fact = event.id, .is_renamed = true});
  return true;
}

void TableRows::change(const std::string& key, Version version) {
  keys_[key].push_back(std::move(version));
}

}  // namespace logquake::scenario
