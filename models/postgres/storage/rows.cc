// Reading, locking and changing rows. Source: PG-TXN-2, 3, 6 and 8.
#include <array>

#include "models/database/values/error_texts.h"
#include "models/postgres/storage/backend_state.h"
#include "models/postgres/storage/toast.h"
#include "models/postgres/values/comparison.h"
#include "models/postgres/values/serialization.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace {

Xid xid_if_any(const Backend& backend) {
  return backend.state().writing != nullptr ? backend.state().writing->xid : -1;
}

bool sees_stamp(const Snapshot& snapshot, Xid own, const VersionStamp& stamp) {
  if (stamp.xid == own) return stamp.change < snapshot.own_changes;
  return stamp.commit != CommitNumber() && stamp.commit <= snapshot.last &&
         !contains(snapshot.hidden, stamp.commit);
}

bool sees_version(const Snapshot& snapshot, Xid own, const RowVersion& version) {
  return (version.created.xid == 0 || sees_stamp(snapshot, own, version.created)) &&
         !sees_stamp(snapshot, own, version.deleted);
}

Heap& heap_of(Backend& backend, const TableDefinition& table) {
  return *backend.engine().storage().heap(table.heap);
}

/// Shared, because a standby may replay DROP TABLE while a visitor blocks.
std::shared_ptr<Heap> heap_to_scan(Backend& backend, const TableDefinition& table) {
  if (backend.isolation() == Isolation::serializable) backend.state().heaps_read.insert(table.heap);
  return backend.engine().storage().heap(table.heap);
}

SqlError concurrent_change(std::string_view what) {
  return sql_error("40001", format("could not serialize access due to concurrent {}", what));
}

struct IndexKey {
  std::string bytes{};
  bool is_indexed = true;  // by a partial index
  bool has_null = false;

  bool must_be_unique(const IndexDefinition& index) const {
    return is_indexed && (!has_null || index.nulls_not_distinct);
  }
};

SqlResult<IndexKey> index_key(Backend& backend, const TableDefinition& table,
                              const IndexDefinition& index, const Row& row) {
  if (index.is_computed()) {
    const auto computed = backend.compute_key(table, index, row);
    if (!computed) return computed.error();
    if (!*computed) return IndexKey{.is_indexed = false};
    if (!index.expressions.empty()) {
      database::ByteWriter out;
      write_row(out, **computed);
      return IndexKey{std::string(logquake::text_of(out.bytes())), true,
                      contains(**computed, Value())};
    }
  }
  IndexKey key;
  for (const std::size_t column : index.columns) {
    append_key(key.bytes, row[column], table.columns[column].type);
    key.has_null |= row[column].is_null();
  }
  return key;
}

/// "Key (a, b)=(1, 2)".
std::string key_in_words(Backend& backend, const TableDefinition& table,
                         const IndexDefinition& index, const Row& row) {
  std::vector<std::string> names = index.expressions;
  std::vector<std::string> values;
  if (names.empty()) {
    for (const std::size_t column : index.columns) {
      names.push_back(quote_identifier(table.columns[column].name));
      values.push_back(to_text(row[column], table.columns[column].type));
    }
  } else if (const auto computed = backend.compute_key(table, index, row); computed && *computed) {
    // The types of expressions are the executor's.
    for (const Value& value : **computed)
      values.push_back(value.form() == Value::Form::text      ? value.text()
                       : value.form() == Value::Form::integer ? std::to_string(value.integer())
                                                              : "...");
  }
  return format("Key ({})=({})", joined(names), joined(values));
}

HeapIndex& current_index(Backend& backend, const TableDefinition& table,
                         const IndexDefinition& definition) {
  std::string name;
  for (const std::size_t column : definition.columns)
    name += {static_cast<char>(column >> 8), static_cast<char>(column)};
  if (definition.is_computed())
    name += joined(definition.expressions) + " WHERE " + definition.predicate;
  Heap& heap = heap_of(backend, table);
  const auto [place, is_new] = heap.indexes.try_emplace(name);
  HeapIndex& index = place->second;
  if (is_new) {
    for (const auto& [id, version] : heap.versions) index.pending.push_back(id);
  }
  for (const std::int64_t id : index.pending) {
    const auto version = heap.versions.find(id);
    if (version == heap.versions.end()) continue;
    // Only a dead version can fail here: a writer has computed the key of each live one.
    auto key = index_key(backend, table, definition, *version->second.tuple.values);
    if (key && key->is_indexed)
      index.entries.emplace_hint(index.entries.end(), std::move(key->bytes), id);
  }
  index.pending.clear();
  return index;
}

/// The other transaction whose outcome decides whether the version is live, if any.
std::vector<Backend*> undecided_writer(Backend& backend, const Heap& heap, std::int64_t id) {
  const auto version = heap.versions.find(id);
  if (version == heap.versions.end()) return {};
  const auto& open = backend.engine().storage().transactions;
  for (const Xid xid : {version->second.created.xid, version->second.deleted.xid}) {
    const auto found = open.find(xid);
    if (found != open.end() && found->second.owner != &backend) return {found->second.owner};
  }
  return {};
}

/// A version with the row's key that is live, or may turn out to be; or null.
SqlResult<const RowVersion*> rival_version(Backend& backend, const TableDefinition& table,
                                           const IndexDefinition& index, const Row& row,
                                           std::int64_t replaced) {
  const auto key = index_key(backend, table, index, row);
  if (!key) return key.error();
  if (!key->must_be_unique(index)) return nullptr;
  const Heap& heap = heap_of(backend, table);
  auto& entries = current_index(backend, table, index).entries;
  for (auto at = entries.lower_bound({key->bytes, 0});
       at != entries.end() && at->first == key->bytes;) {
    const auto found = heap.versions.find(at->second);
    at = found == heap.versions.end() ? entries.erase(at) : std::next(at);
    if (found == heap.versions.end() || found->first == replaced) continue;
    if (found->second.deleted.xid == 0 || !undecided_writer(backend, heap, found->first).empty())
      return &found->second;
  }
  return nullptr;
}

bool changes_index(const IndexDefinition& index, const Row& before, const Row& after) {
  return std::ranges::any_of(index.columns,
                             [&](std::size_t column) { return before[column] != after[column]; });
}

/// The row that conflicts in an arbiter, or null. The answer holds until the caller blocks.
SqlResult<const RowVersion*> claim_unique_keys(Backend& backend, const TableDefinition& table,
                                               const Row& row,
                                               std::span<const std::size_t> arbiters,
                                               const RowRef& replaced) {
  for (std::size_t next = 0; next < arbiters.size() + table.indexes.size();) {
    const bool is_arbiter = next < arbiters.size();
    const std::size_t position = is_arbiter ? arbiters[next] : next - arbiters.size();
    const IndexDefinition& index = table.indexes[position];
    ++next;
    if (!index.is_unique || (!is_arbiter && contains(arbiters, position))) continue;
    if (replaced.values && !index.is_computed() && !changes_index(index, *replaced.values, row))
      continue;
    auto rival = rival_version(backend, table, index, row, replaced.id);
    if (!rival) return rival;
    if (*rival == nullptr) continue;
    if (!is_arbiter) backend.xid();  // the real server has written the row by now
    const auto writer = [&, id = (*rival)->tuple.id] {
      return undecided_writer(backend, heap_of(backend, table), id);
    };
    if (!writer().empty()) {
      if (auto waited = wait_for_blockers(backend, writer, &table, "row"); !waited)
        return waited.error();
      next = 0;
      continue;
    }
    if (is_arbiter) return rival;
    SqlError error = sql_error(
        "23505", format("duplicate key value violates unique constraint \"{}\"", index.name),
        key_in_words(backend, table, index, row) + " already exists.");
    error.constraint = index.name;
    return error;
  }
  return nullptr;
}

/// Logs and applies a change whose tuples are set, but for the new one's id.
RowRef write_change(Backend& backend, const TableDefinition& table, WalRecord record,
                    bool is_copy = false) {
  Storage& storage = backend.engine().storage();
  record.kind = WalRecord::Kind::change;
  record.table = logged_table(backend, table.oid);
  TupleSize size{32};
  if (record.after.values) {
    record.after.id = storage.next_tuple;
    record.after.row = record.before.values ? record.before.row : record.after.id;
    size = toast_tuple(table, record.after);
  }
  RowRef written{record.after.id, record.after.values};
  if (table.is_unlogged) {
    write_record(backend, std::move(record), 0);
    return written;
  }
  if (size.moved_bytes > 0)
    storage.wal.append({.kind = WalRecord::Kind::padding}, size.moved_bytes);
  if (is_copy) {
    auto& page = backend.state().copy_page;
    const std::int64_t needed = (size.inline_bytes + 7) / 8 * 8 + 4;
    if (page.room < needed) page = {storage.wal.end, 8168};
    page.room -= needed;
    record.mark = page.lsn;
  }
  std::int64_t bytes = 32 + size.inline_bytes;
  if (!record.before.values) bytes += 64 * std::ssize(table.indexes);
  if (record.before.values && table.replica_identity == 'f')
    bytes += flat_row_size(table, *record.before.values);
  write_record(backend, std::move(record), bytes);
  return written;
}

SqlResult<InsertedRow> insert_version(Backend& backend, const TableDefinition& table, Row values,
                                      std::span<const std::size_t> arbiters, bool is_copy) {
  const auto rival = claim_unique_keys(backend, table, values, arbiters, {});
  if (!rival) return rival.error();
  if (*rival == nullptr)
    return InsertedRow{write_change(
        backend, table, {.after = {.values = std::make_shared<const Row>(std::move(values))}},
        is_copy)};
  if (backend.isolation() >= Isolation::repeatable_read &&
      !sees_version(backend.snapshot(), xid_if_any(backend), **rival))
    return concurrent_change("update");
  return InsertedRow{(*rival)->ref(), true};
}

bool changes_row_key(const TableDefinition& table, const Row& before, const Row& after) {
  return std::ranges::any_of(table.indexes, [&](const IndexDefinition& index) {
    return index.is_unique && !index.is_computed() && changes_index(index, before, after);
  });
}

/// Follows committed updates from `row`.
SqlResult<LockedRow> newest_version(Backend& backend, const TableDefinition& table,
                                    const RowRef& row, RowLock mode) {
  using Outcome = LockedRow::Outcome;
  const auto& versions = heap_of(backend, table).versions;
  const RowVersion* version = &versions.at(row.id);
  bool is_newer = false;
  while (version->deleted.xid != 0) {
    if (version->deleted.xid == xid_if_any(backend) && (is_newer || version->tuple.id == row.id))
      return LockedRow{Outcome::changed_by_self, row};
    if (backend.engine().storage().is_open(version->deleted.xid)) break;
    const RowVersion* next = version->next != 0 ? &versions.at(version->next) : nullptr;
    // KEY SHARE does not conflict with an update that leaves the key alone.
    is_newer |= next == nullptr || mode != RowLock::key_share ||
                changes_row_key(table, *version->tuple.values, *next->tuple.values);
    if (is_newer && backend.isolation() >= Isolation::repeatable_read)
      return concurrent_change(next != nullptr ? "update" : "delete");
    if (next == nullptr) return LockedRow{Outcome::skipped, row};
    version = next;
  }
  return is_newer ? LockedRow{Outcome::newer, version->ref()} : LockedRow{Outcome::locked, row};
}

}  // namespace

void Backend::scan(const TableDefinition& table, const Snapshot& snapshot,
                   const RowVisitor& visit) {
  const auto heap = heap_to_scan(*this, table);
  const Xid own = xid_if_any(*this);
  // A visible version is not removed, so the iterator survives whatever the visitor does.
  for (const auto& [id, version] : heap->versions) {
    if (sees_version(snapshot, own, version) && !visit(version.ref())) return;
  }
}

void Backend::scan(const TableDefinition& table, const std::vector<std::size_t>& columns,
                   const KeyRange& range, const Snapshot& snapshot, const RowVisitor& visit) {
  const auto heap = heap_to_scan(*this, table);
  const Xid own = xid_if_any(*this);
  auto& entries = current_index(*this, table, {.columns = columns}).entries;
  const auto bound = [&](const Row& values) {
    std::string key;
    for (std::size_t i = 0; i < values.size(); ++i)
      append_key(key, values[i], table.columns[columns[i]].type);
    return key;
  };
  const std::string low = bound(range.low);
  const std::string high = bound(range.high);
  const auto is_below_end = [&](auto at) {
    return at != entries.end() && at->first.compare(0, high.size(), high) <= 0;
  };
  const bool ascends = !range.is_descending;
  auto at =
      ascends || !high.empty() ? entries.lower_bound({ascends ? low : high, 0}) : entries.end();
  while (!ascends && is_below_end(at)) ++at;
  while (ascends ? is_below_end(at) : at != entries.begin() && (--at)->first >= low) {
    const auto found = heap->versions.find(at->second);
    if (found == heap->versions.end()) {
      at = entries.erase(at);
      continue;
    }
    if (sees_version(snapshot, own, found->second) && !visit(found->second.ref())) return;
    if (ascends) ++at;
  }
}

SqlResult<LockedRow> Backend::lock_row(const TableDefinition& table, const RowRef& row,
                                       RowLock mode, LockWait wait) {
  constexpr std::array modes{TableLock::access_share, TableLock::row_share, TableLock::exclusive,
                             TableLock::access_exclusive};
  xid();
  if (auto known = newest_version(*this, table, row, mode);
      !known || known->outcome == LockedRow::Outcome::skipped)
    return known;
  // A cascade also finds rows that were committed after the snapshot, but may not change them.
  if (isolation() >= Isolation::repeatable_read && mode != RowLock::key_share) {
    const RowVersion& version = heap_of(*this, table).versions.at(row.id);
    if (!sees_version(snapshot(), xid(), version)) return concurrent_change("update");
  }
  const LockRequest request{
      {LockTag::Kind::row, table.oid, heap_of(*this, table).versions.at(row.id).tuple.row},
      modes[static_cast<std::size_t>(mode)]};
  LockTable& locks = engine_.storage().locks;
  const auto got = locks.acquire(*this, request, wait == LockWait::block, &table);
  if (!got) return got.error();
  if (!*got && wait == LockWait::skip) return LockedRow{LockedRow::Outcome::skipped, row};
  if (!*got)
    return sql_error("55P03",
                     format("could not obtain lock on row in relation \"{}\"", table.name));
  auto newest = newest_version(*this, table, row, mode);
  if (newest && newest->outcome == LockedRow::Outcome::skipped) {  // nobody holds a deleted row
    locks.release(*this, request, false);
    state_->locks.pop_back();
    engine_.notify();
  }
  return newest;
}

SqlResult<InsertedRow> Backend::insert(const TableDefinition& table, Row values,
                                       std::span<const std::size_t> arbiters) {
  return insert_version(*this, table, std::move(values), arbiters, false);
}

SqlResult<InsertedRow> Backend::copy(const TableDefinition& table, Row values) {
  return insert_version(*this, table, std::move(values), {}, true);
}

SqlResult<RowRef> Backend::update(const TableDefinition& table, const RowRef& row, Row values,
                                  std::span<const std::size_t> assigned) {
  if (changes_row_key(table, *row.values, values)) {
    if (const auto locked = lock_row(table, row, RowLock::update); !locked) return locked.error();
  }
  RowVersion& old = heap_of(*this, table).versions.at(row.id);
  if (old.deleted.xid != 0)
    return sql_error("27000",
                     "tuple to be updated was already modified by an operation triggered by the "
                     "current command");
  // While it waits for the new key, those who want the old one must wait for it in turn.
  old.deleted.xid = xid();
  const auto claimed = claim_unique_keys(*this, table, values, {}, row);
  old.deleted = {};
  if (!claimed) return claimed.error();
  WalRecord record{.before = old.tuple};
  for (const std::size_t column : old.tuple.toasted) {
    if (!contains(assigned, column) && values[column] == (*row.values)[column])
      record.unchanged.push_back(column);
  }
  record.after = {.values = std::make_shared<const Row>(std::move(values)),
                  .toasted = record.unchanged};
  return write_change(*this, table, std::move(record));
}

void Backend::erase(const TableDefinition& table, const RowRef& row) {
  const RowVersion& old = heap_of(*this, table).versions.at(row.id);
  if (old.deleted.xid == 0) write_change(*this, table, {.before = old.tuple});
}

bool Backend::wrote_since(const TableDefinition& table, const RowRef& row,
                          const Snapshot& snapshot) {
  const VersionStamp& created = heap_of(*this, table).versions.at(row.id).created;
  return created.xid == xid_if_any(*this) && created.change >= snapshot.own_changes;
}

SqlStatus Backend::check_replica_identity(const TableDefinition& table, char operation) {
  const LoggedTable& logged = *logged_table(*this, table.oid);
  if (!logged.identity.empty() || logged.publishers(operation).empty()) return {};
  return sql_error("55000", format("cannot {} table \"{}\" because it {} and publishes {}",
                                   operation == 'u' ? "update" : "delete from", table.name,
                                   database::error_texts::no_replica_identity,
                                   operation == 'u' ? "updates" : "deletes"));
}

SqlStatus check_new_index(Backend& backend, const TableDefinition& table,
                          const IndexDefinition& index) {
  for (const auto& [id, version] : heap_of(backend, table).versions) {
    if (version.deleted.xid != 0) continue;
    const auto rival = rival_version(backend, table, index, *version.tuple.values, id);
    if (!rival) return rival.error();
    if (*rival != nullptr)
      return sql_error(
          "23505", format("could not create unique index \"{}\"", index.name),
          key_in_words(backend, table, index, *version.tuple.values) + " is duplicated.");
  }
  return {};
}

}  // namespace logquake::postgres
