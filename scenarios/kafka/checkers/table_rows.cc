#include "scenarios/kafka/checkers/table_rows.h"

namespace logquake::scenario {

void TableRows::on_fact(const sim::TraceEvent& event) {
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

void TableRows::change(const std::string& key, Version version) {
  keys_[key].push_back(std::move(version));
}

}  // namespace logquake::scenario
