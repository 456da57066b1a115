#include "models/database/execution/row_reader.h"

#include <algorithm>
#include <utility>

#include "models/database/execution/column_values.h"
#include "models/database/execution/row_order.h"

namespace logquake::database {
namespace {

bool locks_gaps(const Transaction& transaction) {
  return transaction.isolation >= Isolation::repeatable_read;
}

}  // namespace

SqlStatus bind_filter(RowFilter& filter, const BindScope& names) {
  if (auto status = bind(filter.where, names, "WHERE"); !status.ok()) return status;
  for (OrderItem& item : filter.order_by) {
    if (auto status = bind(item.key, names, "ORDER BY"); !status.ok()) return status;
    if (item.key.is_column()) item.type = names.schema->columns[item.key.nodes.front().index].type;
  }
  return {};
}

SqlResult<bool> matches(const StatementContext& session, const RowFilter& filter, const Row& row) {
  if (filter.where.empty()) return true;
  const auto value = evaluate(filter.where, session.evaluation(&row));
  if (!value) return value.error();
  return truth_of(*value).value_or(false);
}

SqlStatus sort_and_limit(const StatementContext& session, FoundRows& rows,
                         const RowFilter& filter) {
  if (!filter.order_by.empty()) {
    std::vector<std::pair<Row, FoundRow>> sorted;
    for (FoundRow& row : std::exchange(rows, {})) {
      auto keys = sort_keys(filter.order_by, session.evaluation(&row.shown));
      if (!keys) return keys.error();
      sorted.emplace_back(std::move(*keys), std::move(row));
    }
    std::ranges::stable_sort(sorted, RowOrder{&filter.order_by}, &std::pair<Row, FoundRow>::first);
    for (auto& [keys, row] : sorted) rows.push_back(std::move(row));
  }
  if (!filter.limit) return {};
  const std::size_t begin = std::min<std::size_t>(rows.size(), filter.offset);
  const std::size_t end = begin + std::min<std::size_t>(rows.size() - begin, *filter.limit);
  rows.erase(rows.begin() + static_cast<std::ptrdiff_t>(end), rows.end());
  rows.erase(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(begin));
  return {};
}

bool RowReader::are_enough(const FoundRows& rows) const {
  return filter_.order_by.empty() && filter_.limit &&
         rows.size() >= *filter_.limit + filter_.offset;
}

SqlResult<FoundRows> RowReader::read() {
  const ReadView view = session_.engine.view_for_statement(session_.transaction.current());
  if (view.definitions < table_.definition()) {
    return SqlError::of(SqlErrorCode::table_definition_changed,
                        "Table definition has changed, please retry transaction");
  }
  const KeyRange range = choose_path(filter_.where, table_.schema(), session_.evaluation()).range;
  FoundRows rows;
  const auto& records = table_.records();
  for (auto record = records.lower_bound(range.low); record != records.end(); ++record) {
    if (!range.contains(record->first)) break;
    auto stored = record->second.seen_by(view);
    if (!stored) continue;
    Row row = shown(session_, table_, *stored);
    const auto hit = matches(session_, filter_, row);
    if (!hit) return hit.error();
    if (!*hit) continue;
    rows.push_back({record->first, std::move(stored), std::move(row)});
    if (are_enough(rows)) break;
  }
  return rows;
}

SqlResult<FoundRows> RowReader::read_locked(LockMode mode) {
  const AccessPath path = choose_path(filter_.where, table_.schema(), session_.evaluation());
  return path.unique ? lock_unique(*path.unique, mode) : lock_range(path.range, mode);
}

void RowReader::lock_gap_around(const KeyRange& range) {
  const auto& records = table_.records();
  Gap gap;
  const auto first = records.lower_bound(range.low);
  if (first != records.begin()) {
    gap.after = std::prev(first)->first;
    gap.has_after = true;
  }
  const auto end = range.has_high ? records.lower_bound(range.high) : records.end();
  if (end != records.end()) {
    gap.before = end->first;
    gap.has_before = true;
  }
  session_.engine.lock_gap(session_.transaction.current(), table_.id(), std::move(gap));
}

SqlResult<FoundRows> RowReader::lock_range(const KeyRange& range, LockMode mode) {
  const auto& records = table_.records();
  if (locks_gaps(session_.transaction.current())) {
    // Next-key locking: inserts into the range, up to its neighbours, wait (C-DB-32). A whole key
    // that is found has no gap.
    const bool hit = range.is_point && table_.find(range.low) != nullptr &&
                     table_.find(range.low)->newest() != nullptr;
    if (!hit) lock_gap_around(range);
  }
  FoundRows rows;
  std::string key = range.low;
  bool first = true;
  while (true) {
    // Others may insert and delete while a lock is waited for: look again by key.
    const auto next = first ? records.lower_bound(key) : records.upper_bound(key);
    first = false;
    if (next == records.end() || !range.contains(next->first)) break;
    key = next->first;
    auto found = lock_row(key, mode);
    if (!found) return found.error();
    if (*found) rows.push_back(std::move(**found));
    if (are_enough(rows)) break;
  }
  return rows;
}

SqlResult<FoundRows> RowReader::lock_unique(const AccessPath::UniqueKey& unique, LockMode mode) {
  bool waited = false;
  const LockName name{
      .table = table_.id(), .index = static_cast<std::int32_t>(unique.index), .key = unique.key};
  if (auto status = session_.engine.lock(session_.transaction.current(), name, mode, waited);
      !status.ok())
    return status.error();
  FoundRows rows;
  for (const std::string& key : table_.owners(unique.index, unique.key)) {
    auto found = lock_row(key, mode);
    if (!found) return found.error();
    if (*found) rows.push_back(std::move(**found));
  }
  return rows;
}

SqlResult<std::optional<FoundRow>> RowReader::lock_row(const std::string& key, LockMode mode) {
  Engine& engine = session_.engine;
  Transaction& transaction = session_.transaction.current();
  const LockName name{.table = table_.id(), .index = 0, .key = key};
  const std::optional<FoundRow> nothing;
  const Record* before = table_.find(key);
  if (before == nullptr) return nothing;
  if (!before->has_uncommitted() && before->newest() == nullptr)
    return nothing;  // deleted, only seen by old views
  const bool keeps_all = locks_gaps(transaction);
  if (!keeps_all && engine.locks().would_wait(transaction.id, name, mode)) {
    // READ COMMITTED looks at the committed row first and waits only where it matches.
    const auto committed = before->newest_committed();
    if (!committed) return nothing;
    const auto hit = matches(session_, filter_, shown(session_, table_, *committed));
    if (!hit) return hit.error();
    if (!*hit) return nothing;
  }
  const bool held_before = engine.locks().holds(transaction.id, name, LockMode::shared);
  bool waited = false;
  if (auto status = engine.lock(transaction, name, mode, waited); !status.ok())
    return status.error();
  const Record* record = table_.find(key);
  std::shared_ptr<const Row> stored = record == nullptr ? nullptr : record->newest();
  if (stored) {
    Row row = shown(session_, table_, *stored);
    const auto hit = matches(session_, filter_, row);
    if (!hit) return hit.error();
    if (*hit) return std::optional(FoundRow{key, std::move(stored), std::move(row)});
  }
  if (!keeps_all && !held_before) engine.unlock(transaction, name);
  return nothing;
}

}  // namespace logquake::database
