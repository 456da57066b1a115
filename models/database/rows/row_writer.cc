#include "models/database/rows/row_writer.h"

#include "models/database/rows/column_values.h"
#include "models/database/rows/foreign_keys.h"
#include "models/database/values/key.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

bool is_taken(const Table& table, const std::string& key) {
  const Record* record = table.find(key);
  return record != nullptr && record->newest() != nullptr;
}

/// InnoDB takes the old key away before it enters the new one: a child that holds on to the old is
/// heard before a duplicate of the new.
std::optional<SqlError> refusal_by_children(StatementContext& session, const TableSchema& parent,
                                            const Row& before, const Row& after) {
  if (!session.checks_foreign_keys) return std::nullopt;
  for (const auto& [id, reference] : session.engine.references_to(parent.database, parent.name)) {
    const Table* child = session.engine.find(id);
    if (child == nullptr) continue;
    const TableSchema schema = child->schema();
    const auto followers = find_followers(session, schema, reference, parent, before, &after, true);
    if (!followers) return followers.error();
  }
  return std::nullopt;
}

}  // namespace

SqlError RowWriter::duplicate_entry(const Table& table, const Row& row, std::size_t index) const {
  const Index& key = table.schema().indexes[index];
  return SqlError::of(SqlErrorCode::duplicate_entry,
                      format("Duplicate entry '{}' for key '{}'",
                             key_text(shown(session_, table, row), key), key.name));
}

SqlResult<std::optional<RowWriter::Duplicate>> RowWriter::find_duplicate(
    const Table& table, const Row& row, LockMode mode, const std::string* own_key) {
  const TableSchema& schema = table.schema();
  for (std::size_t i = 0; i < schema.indexes.size(); ++i) {
    const Index& index = schema.indexes[i];
    if (!index.is_unique || has_null(row, index.columns)) continue;
    const std::string key = key_of(row, index, schema);
    const auto owners = [&] {
      if (!index.is_primary) return table.owners(i, key);
      return table.find(key) == nullptr ? std::vector<std::string>()
                                        : std::vector<std::string>{key};
    };
    for (const std::string& owner : owners()) {
      if (own_key != nullptr && owner == *own_key) continue;
      const Record* record = table.find(owner);
      const bool long_gone =
          record == nullptr ||
          (!index.is_primary && !record->has_uncommitted() && record->newest() == nullptr);
      if (long_gone) continue;
      // Somebody has the key, or had it until an open transaction took it away: wait for its end
      // (C-DB-33).
      bool waited = false;
      const LockName row_lock{.table = table.id(), .index = 0, .key = owner};
      if (auto status =
              session_.engine.lock(session_.transaction.current(), row_lock, mode, waited);
          !status.ok())
        return status.error();
      record = table.find(owner);
      // REPLACE and ON DUPLICATE KEY UPDATE inherit the gap of a row that is rolled back under
      // them, at every level of isolation.
      if (record == nullptr && mode == LockMode::exclusive)
        (void)session_.engine.lock(session_.transaction.current(), name_behind(table, owner), mode,
                                   waited, LockKind::gap);
      if (record == nullptr || record->newest() == nullptr) continue;
      const Row newest = table.widened(*record->newest());
      if (has_null(newest, index.columns) || key_of(newest, index, schema) != key) continue;
      return std::optional(Duplicate{i, owner});
    }
  }
  return std::optional<Duplicate>();
}

SqlStatus RowWriter::lock(Table& table, const std::string& key, const Row& row, bool is_new,
                          bool& waited) {
  Engine& engine = session_.engine;
  Transaction& transaction = session_.transaction.current();
  const TableSchema& schema = table.schema();
  const LockName row_lock{.table = table.id(), .index = 0, .key = key};
  if (auto status = is_new ? engine.intend_insert(transaction, table.id(), key, waited)
                           : engine.lock(transaction, row_lock, LockMode::exclusive, waited);
      !status.ok())
    return status;
  for (std::size_t i = 0; i < schema.indexes.size(); ++i) {
    const Index& index = schema.indexes[i];
    if (!index.is_unique || index.is_primary || has_null(row, index.columns)) continue;
    const LockName unique_lock{.table = table.id(),
                               .index = static_cast<std::int32_t>(i),
                               .key = key_of(row, index, schema)};
    if (auto status = engine.lock(transaction, unique_lock, LockMode::exclusive, waited);
        !status.ok())
      return status;
  }
  return {};
}

SqlResult<bool> RowWriter::insert(Table& table, const Row& row) {
  const std::string key = table.key_for(row);
  bool waited = false;
  if (auto status = lock(table, key, row, true, waited); !status.ok()) return status.error();
  if (waited || is_taken(table, key)) return false;
  if (auto status = find_parents(session_, table.schema(), row, nullptr); !status.ok())
    return status.error();
  if (!table.schema().foreign_keys.empty()) {
    // Nothing holds the key's place while a parent is waited for.
    if (auto status = lock(table, key, row, true, waited); !status.ok()) return status.error();
    if (waited || is_taken(table, key)) return false;
  }
  Transaction& transaction = session_.transaction.current();
  const auto stored = std::make_shared<const Row>(row);
  session_.engine.write(transaction, table, key, stored);
  session_.engine.note_change(
      transaction,
      {.table = table.id(), .key_before = key, .key = key, .before = nullptr, .after = stored});
  return true;
}

SqlStatus RowWriter::make_way(Table& table, const std::string& key, const std::string& new_key,
                              const Row& after) {
  bool waited = true;
  while (waited) {
    waited = false;
    const auto duplicate = find_duplicate(table, after, LockMode::shared, &key);
    if (!duplicate) return duplicate.error();
    if (*duplicate) return duplicate_entry(table, after, (*duplicate)->index);
    if (auto status = lock(table, new_key, after, new_key != key, waited); !status.ok())
      return status;
    waited = waited || (new_key != key && is_taken(table, new_key));
  }
  return {};
}

SqlStatus RowWriter::change(Table& table, const std::string& key, const Row& before, Row after) {
  const TableSchema& schema = table.schema();
  const Index* primary = schema.primary_key();
  const std::string new_key = primary == nullptr ? key : key_of(after, *primary, schema);
  const bool moves = new_key != key;
  if (auto status = make_way(table, key, new_key, after); !status.ok()) {
    return status.error().code == SqlErrorCode::duplicate_entry
               ? refusal_by_children(session_, schema, before, after).value_or(status.error())
               : status.error();
  }
  // A row that follows its parent's change comes before it.
  if (levels_ == 0) {
    if (auto status = find_parents(session_, schema, after, &before); !status.ok()) return status;
  }
  if (auto status = change_followers(schema, before, &after); !status.ok()) return status;
  if (moves) {
    // Parents and followers may have been waited for.
    if (auto status = make_way(table, key, new_key, after); !status.ok()) return status;
  }
  use_id(table, before, after);
  auto old_row = std::make_shared<const Row>(before);
  auto new_row = std::make_shared<const Row>(std::move(after));
  Transaction& transaction = session_.transaction.current();
  if (moves) session_.engine.write(transaction, table, key, nullptr);
  session_.engine.write(transaction, table, new_key, new_row);
  session_.engine.note_change(transaction, {.table = table.id(),
                                            .key_before = key,
                                            .key = new_key,
                                            .before = std::move(old_row),
                                            .after = std::move(new_row),
                                            .is_cascade = levels_ > 0});
  return {};
}

void RowWriter::use_id(Table& table, const Row& before, const Row& after) {
  const auto column = table.schema().auto_increment_column();
  if (!column || after[*column] == before[*column]) return;
  if (const auto id = positive_id(after[*column])) session_.engine.use_id(table, *id);
}

SqlStatus RowWriter::remove(Table& table, const std::string& key,
                            const std::shared_ptr<const Row>& before) {
  bool waited = false;
  const Row row = table.widened(*before);
  if (auto status = lock(table, key, row, false, waited); !status.ok()) return status;
  if (auto status = change_followers(table.schema(), row, nullptr); !status.ok()) return status;
  Transaction& transaction = session_.transaction.current();
  session_.engine.write(transaction, table, key, nullptr);
  session_.engine.note_change(transaction, {.table = table.id(),
                                            .key_before = key,
                                            .key = key,
                                            .before = before,
                                            .after = nullptr,
                                            .is_cascade = levels_ > 0});
  return {};
}

SqlStatus RowWriter::change_followers(const TableSchema& parent, const Row& before,
                                      const Row* after) {
  constexpr int most_levels = 15;  // of cascades, as in InnoDB
  if (!session_.checks_foreign_keys) return {};
  for (const auto& [id, reference] : session_.engine.references_to(parent.database, parent.name)) {
    const Table* child = session_.engine.find(id);
    if (child == nullptr) continue;
    const TableSchema schema = child->schema();
    const auto followers =
        find_followers(session_, schema, reference, parent, before, after, levels_ < most_levels);
    if (!followers) return followers.error();
    ++levels_;
    for (const std::string& key : *followers) {
      auto status = follow(id, key, reference, parent, after);
      if (status.ok()) continue;
      --levels_;
      return status;
    }
    --levels_;
  }
  return {};
}

SqlStatus RowWriter::follow(TableId child, const std::string& key, const ForeignKey& reference,
                            const TableSchema& parent, const Row* after) {
  Table* table = session_.engine.find(child);
  const Record* record = table == nullptr ? nullptr : table->find(key);
  if (record == nullptr || record->newest() == nullptr) return {};
  const std::shared_ptr<const Row> stored = record->newest();
  const Row before = table->widened(*stored);
  auto changed = followed(table->schema(), before, reference, parent, after);
  if (!changed) return remove(*table, key, stored);
  if (*changed == before) return {};
  return change(*table, key, before, std::move(*changed));
}

}  // namespace logquake::database
