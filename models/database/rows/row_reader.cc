#include "models/database/rows/row_reader.h"

#include <algorithm>
#include <utility>

#include "models/database/rows/column_values.h"
#include "models/database/rows/row_order.h"
#include "sim/base/contains.h"

namespace logquake::database {
namespace {

/// Whether the real server can read the rows in this order without sorting them all.
bool is_ordered_by_index(const RowFilter& filter, const TableSchema& schema) {
  return !filter.order_by.empty() &&
         std::ranges::all_of(filter.order_by, [&schema](const OrderItem& item) {
           return item.key.is_column() &&
                  std::ranges::any_of(schema.indexes, [&item](const Index& index) {
                    return contains(index.columns, item.key.nodes.front().index);
                  });
         });
}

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

bool RowReader::are_enough(std::uint64_t rows) const {
  return filter_.order_by.empty() && filter_.limit && rows >= *filter_.limit + filter_.offset;
}

SqlResult<std::optional<Row>> RowReader::matching(const Row& stored) const {
  Row row = shown(session_, table_, stored);
  const auto hit = matches(session_, filter_, row);
  if (!hit) return hit.error();
  return *hit ? std::optional(std::move(row)) : std::nullopt;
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
    auto row = matching(*stored);
    if (!row) return row.error();
    if (!*row) continue;
    rows.push_back({record->first, std::move(stored), std::move(**row)});
    if (are_enough(rows.size())) break;
  }
  return rows;
}

SqlResult<FoundRows> RowReader::read_locked(LockMode mode) {
  FoundRows rows;
  const std::function<SqlStatus(FoundRow)> keep = [&rows](FoundRow row) {
    rows.push_back(std::move(row));
    return SqlStatus();
  };
  Search search{.mode = mode, .visit = keep};
  const auto status = filter_.limit && is_ordered_by_index(filter_, table_.schema())
                          ? lock_in_order(search)
                          : visit_locked(mode, false, keep);
  if (!status.ok()) return status.error();
  return rows;
}

SqlStatus RowReader::visit_locked(LockMode mode, bool peeks,
                                  const std::function<SqlStatus(FoundRow)>& visit) {
  if (auto status = session_.intend(table_, mode); !status.ok()) return status;
  if (are_enough(0)) return {};
  const AccessPath path = choose_path(filter_.where, table_.schema(), session_.evaluation());
  const bool is_one = path.unique || path.range.is_point;
  Search search{.mode = mode,
                .peeks = peeks && !is_one && !locks_gaps(session_.transaction.current()),
                .visit = visit};
  if (path.unique) return lock_unique(*path.unique, search);
  if (path.points.empty())
    return is_one ? lock_point(path.range.low, search) : lock_range(path.range, search);
  search.peeks = false;
  for (const std::string& key : path.points) {
    if (!path.range.contains(key) || are_enough(search.found)) continue;
    if (auto status = lock_point(key, search); !status.ok()) return status;
  }
  return {};
}

SqlStatus RowReader::lock_in_order(Search& search) {
  if (auto status = session_.intend(table_, search.mode); !status.ok()) return status;
  FoundRows candidates;
  for (const auto& [key, record] : table_.records()) {
    // An uncommitted change may yet be rolled back.
    for (const auto& version : {record.newest(), record.newest_committed()}) {
      auto row = version ? matching(*version) : std::optional<Row>();
      if (!row) return row.error();
      if (!*row) continue;
      candidates.push_back({key, version, std::move(**row)});
      break;
    }
  }
  if (auto status = sort_and_limit(session_, candidates, {.order_by = filter_.order_by});
      !status.ok())
    return status;
  for (const FoundRow& candidate : candidates) {
    if (search.found >= *filter_.limit + filter_.offset) break;
    if (auto row = lock_row(candidate.key, LockKind::record, true, search); !row)
      return row.error();
  }
  return {};
}

SqlStatus RowReader::lock_point(const std::string& key, Search& search) {
  if (table_.find(key) != nullptr) {
    if (auto row = lock_row(key, LockKind::record, true, search); !row) return row.error();
    if (table_.find(key) != nullptr) return {};
  }
  Transaction& transaction = session_.transaction.current();
  if (!locks_gaps(transaction)) return {};
  bool waited = false;
  return session_.engine.lock(transaction, name_behind(table_, key), search.mode, waited,
                              LockKind::gap);
}

SqlStatus RowReader::lock_range(const KeyRange& range, Search& search) {
  Transaction& transaction = session_.transaction.current();
  const auto& records = table_.records();
  const bool gaps = locks_gaps(transaction);
  // The first row behind the range is locked too: only then is the range known to be over.
  for (auto next = records.lower_bound(range.low); next != records.end();) {
    const std::string key = next->first;  // others insert and delete while a lock is waited for
    const LockKind kind =
        gaps && !(range.names_low && key == range.low) ? LockKind::next_key : LockKind::record;
    const auto is_there = lock_row(key, kind, range.contains(key), search);
    if (!is_there) return is_there.error();
    if (are_enough(search.found) || (*is_there && !range.contains(key))) return {};
    next = records.upper_bound(key);
  }
  if (!gaps) return {};
  bool waited = false;
  const LockName end{.table = table_.id(), .index = 0, .key = {}, .is_end = true};
  return session_.engine.lock(transaction, end, search.mode, waited, LockKind::gap);
}

SqlStatus RowReader::lock_unique(const AccessPath::UniqueKey& unique, Search& search) {
  bool waited = false;
  const LockName name{
      .table = table_.id(), .index = static_cast<std::int32_t>(unique.index), .key = unique.key};
  if (filter_.skips_locked &&
      session_.engine.would_wait(session_.transaction.current(), name, search.mode))
    return {};
  if (auto status = session_.engine.lock(session_.transaction.current(), name, search.mode, waited);
      !status.ok())
    return status;
  for (const std::string& key : table_.owners(unique.index, unique.key)) {
    if (auto row = lock_row(key, LockKind::record, true, search); !row) return row.error();
  }
  return {};
}

SqlResult<bool> RowReader::lock_row(const std::string& key, LockKind kind, bool is_in_range,
                                    Search& search) {
  Engine& engine = session_.engine;
  Transaction& transaction = session_.transaction.current();
  const LockName name{.table = table_.id(), .index = 0, .key = key};
  const bool keeps_all = locks_gaps(transaction);
  const Record* record = table_.find(key);
  if (record == nullptr || (!keeps_all && !record->has_uncommitted() && !record->newest()))
    return false;
  if (filter_.skips_locked && engine.would_wait(transaction, name, search.mode)) return true;
  if (search.peeks && engine.would_wait(transaction, name, search.mode)) {
    const auto committed = record->newest_committed();
    if (!committed || !is_in_range) return committed != nullptr;
    const auto row = matching(*committed);
    if (!row) return row.error();
    if (!*row) return true;
  }
  const bool held_before = engine.locks().holds(transaction.id, name, search.mode);
  bool waited = false;
  if (auto status = engine.lock(transaction, name, search.mode, waited, kind); !status.ok())
    return status.error();
  record = table_.find(key);
  std::shared_ptr<const Row> stored = record == nullptr ? nullptr : record->newest();
  if (!stored) return false;
  auto row = is_in_range ? matching(*stored) : std::optional<Row>();
  if (!row) return row.error();
  if (*row) {
    ++search.found;
    auto status = search.visit({key, std::move(stored), std::move(**row)});
    if (!status.ok()) return status.error();
  } else if (!keeps_all && !held_before && !waited) {
    engine.unlock(transaction, name, search.mode);
  }
  return true;
}

}  // namespace logquake::database
