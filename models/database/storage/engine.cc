#include "models/database/storage/engine.h"

#include <algorithm>
#include <utility>

#include "models/database/values/character_sets.h"
#include "models/database/values/conversion.h"
#include "models/database/values/key.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::database {
namespace {

/// "id int(11)", as facts tell a table's columns.
std::vector<std::string> texts_of(const std::vector<Column>& columns) {
  std::vector<std::string> texts;
  for (const Column& column : columns) texts.push_back(column.name + " " + to_string(column.type));
  return texts;
}

}  // namespace

Engine::Engine(EngineSettings settings, EngineCarrier carrier)
    : settings_(std::move(settings)), carrier_(std::move(carrier)) {
  if (!settings_.binlog) return;
  binlog_.emplace(*settings_.binlog, settings_.server_id);
  if (!carrier_.write_binlog) open_binlog("first start");  // else after its recovery
}

// ---- transactions ----

Transaction& Engine::begin(std::uint32_t connection, Isolation isolation, bool read_only) {
  const TransactionId id(next_transaction_++);
  auto transaction = std::make_unique<Transaction>();
  transaction->id = id;
  transaction->connection = connection;
  transaction->isolation = isolation;
  transaction->read_only = read_only;
  if (isolation < Isolation::repeatable_read) locks_.forgo_gaps(id);
  return *(transactions_[id] = std::move(transaction));
}

SqlStatus Engine::kill(std::uint32_t connection, bool only_query) {
  if (!carrier_.kill || !carrier_.kill(connection, only_query)) {
    return SqlError::of(SqlErrorCode::unknown_connection,
                        format("Unknown thread id: {}", connection));
  }
  for (const auto& [id, transaction] : transactions_) {
    const bool waits = transaction->is_sleeping || locks_.state_of(id) == LockTable::State::waiting;
    if (transaction->connection != connection || !waits) continue;
    transaction->is_interrupted = true;
    if (carrier_.wake) carrier_.wake(id);
  }
  return {};
}

void Engine::state_changes(const Transaction& transaction, CommitNumber number) {
  for (const RowChange& change : transaction.changes) {
    const Table& table = *find(change.table);
    const std::string name = table.schema().full_name();
    if (!change.before) {
      state(RowInserted{number, name, key_text_of(table, change.key, *change.after),
                        image_of(table, *change.after)},
            change.cause);
    } else if (!change.after) {
      state(RowDeleted{number, name, key_text_of(table, change.key_before, *change.before),
                       image_of(table, *change.before)},
            change.cause);
    } else {
      state(RowUpdated{number, name, key_text_of(table, change.key, *change.after),
                       key_text_of(table, change.key_before, *change.before),
                       image_of(table, *change.before), image_of(table, *change.after)},
            change.cause);
    }
  }
  state(TransactionCommitted{number, static_cast<std::int64_t>(transaction.changes.size()),
                             transaction.connection, settings_.durable_commits},
        transaction.cause);
}

void Engine::rollback(Transaction& transaction, std::string_view why) {
  const auto rows = static_cast<std::int64_t>(transaction.changes.size());
  undo_to(transaction, {});
  if (rows > 0) {
    state(TransactionRolledBack{transaction.connection, rows, std::string(why)},
          carrier_.cause ? carrier_.cause() : sim::EventId{});
  }
  finish(transaction);
}

void Engine::undo_to(Transaction& transaction, const Transaction::Mark& mark) {
  while (transaction.undo.size() > mark.undo) {
    const auto& [table, key] = transaction.undo.back();
    find(table)->pop(key);
    pass_locks_on(*find(table), key);
    transaction.undo.pop_back();
  }
  for (; transaction.changes.size() > mark.changes; transaction.changes.pop_back())
    locks_.note_undone(transaction.id);
  transaction.events.resize(std::min(mark.events, transaction.events.size()));
  if (mark.is_first) {
    locks_.release_all(transaction.id);
    if (transaction.isolation < Isolation::repeatable_read) locks_.forgo_gaps(transaction.id);
    transaction.view.reset();
  }
  wake_all();
}

Transaction::Mark Engine::savepoint(const Transaction& transaction, std::string name) const {
  Transaction::Mark mark = transaction.mark(std::move(name));
  mark.is_first = !transaction.view && mark.undo == 0 && !locks_.holds_any(transaction.id);
  return mark;
}

void Engine::finish(Transaction& transaction) {
  const TransactionId id = transaction.id;
  locks_.release_all(id);
  transactions_.erase(id);
  purge();
  wake_all();
}

void Engine::purge() {
  CommitNumber oldest = visible_;
  for (const auto& [id, transaction] : transactions_) {
    if (transaction->view) oldest = std::min(oldest, transaction->view->up_to);
  }
  while (!history_.empty() && history_.front().commit <= oldest) {
    if (Table* table = find(history_.front().table)) {
      table->prune(history_.front().key, oldest);
      pass_locks_on(*table, history_.front().key);
    }
    history_.pop_front();
  }
}

ReadView Engine::view_for_statement(Transaction& transaction) {
  if (!transaction.view) open_view(transaction);
  return *transaction.view;
}

void Engine::open_view(Transaction& transaction) {
  transaction.view =
      ReadView{.up_to = visible_,
               .own = transaction.id,
               .sees_uncommitted = transaction.isolation == Isolation::read_uncommitted,
               .definitions = definitions_};
}

void Engine::close_statement(Transaction& transaction) {
  const bool per_statement = transaction.isolation == Isolation::read_committed ||
                             transaction.isolation == Isolation::read_uncommitted;
  if (per_statement) transaction.view.reset();
  unlock(transaction, all_writes());
}

// ---- rows ----

void Engine::write(Transaction& transaction, Table& table, const std::string& key,
                   std::shared_ptr<const Row> row) {
  if (table.find(key) == nullptr)
    locks_.split_gap({.table = table.id(), .index = 0, .key = key}, name_behind(table, key));
  table.push(key, {.writer = transaction.id, .commit = {}, .row = std::move(row)});
  transaction.undo.emplace_back(table.id(), key);
}

LOGQUAKE_HOT void Engine::note_change(Transaction& transaction, RowChange change) {
  if (carrier_.cause) change.cause = carrier_.cause();
  transaction.changes.push_back(std::move(change));
  locks_.note_change(transaction.id);
}

std::uint64_t Engine::take_ids(Table& table, std::uint64_t count) {
  const std::uint64_t first = table.next_id();
  if (count > 0 && table.use_id(first + count - 1)) log(RedoCounter{table.id(), table.next_id()});
  return first;
}

void Engine::use_id(Table& table, std::uint64_t used) {
  if (table.use_id(used)) log(RedoCounter{table.id(), table.next_id()});
}

void Engine::set_next_id(Table& table, std::uint64_t next) {
  table.set_next_id(next);
  log(RedoCounter{table.id(), next});
}

// ---- definitions ----

std::vector<std::string> Engine::databases() const {
  std::vector<std::string> names;
  for (const auto& [name, tables] : databases_) names.push_back(name);
  return names;
}

std::vector<std::string> Engine::tables_of(const std::string& database) const {
  std::vector<std::string> names;
  if (const auto found = databases_.find(database); found != databases_.end()) {
    for (const auto& [name, id] : found->second) names.push_back(name);
  }
  return names;
}

Table* Engine::find(const std::string& database, const std::string& table) {
  const auto tables = databases_.find(database);
  if (tables == databases_.end()) return nullptr;
  const auto found = tables->second.find(table);
  return found == tables->second.end() ? nullptr : find(found->second);
}

Table* Engine::find(TableId id) {
  const auto found = tables_.find(id);
  return found == tables_.end() ? nullptr : found->second.get();
}

SqlStatus Engine::create_database(const std::string& name, std::string collation) {
  if (!databases_.try_emplace(name).second) {
    return SqlError::of(SqlErrorCode::database_exists,
                        format("Can't create database '{}'; database exists", name));
  }
  set_collation(name, std::move(collation));
  return {};
}

std::string Engine::collation_of(const std::string& database) const {
  const auto own = collations_.find(database);
  return own == collations_.end() ? default_collation(settings_.character_set) : own->second;
}

void Engine::set_collation(const std::string& database, std::string collation) {
  if (!collation.empty()) collations_[database] = std::move(collation);
}

void Engine::set_account(const Account& account) {
  accounts_[{account.name, account.host}] = account.password.value_or("");
}

SqlStatus Engine::drop_database(const std::string& name) {
  const auto found = databases_.find(name);
  if (found == databases_.end()) {
    return SqlError::of(SqlErrorCode::cannot_drop_database,
                        format("Can't drop database '{}'; database doesn't exist", name));
  }
  const auto tables = found->second;
  for (const auto& [table, id] : tables) drop_table(*find(id));
  databases_.erase(name);
  collations_.erase(name);
  std::erase_if(views_, [&name](const View& view) { return view.schema.database == name; });
  return {};
}

Table& Engine::create_table(TableSchema schema, std::uint64_t first_id) {
  const TableId id(next_table_++);
  databases_[schema.database][schema.name] = id;
  std::vector<std::string> columns = texts_of(schema.columns);
  const std::string name = schema.full_name();
  auto& table = *(tables_[id] = std::make_unique<Table>(id, std::move(schema), ++definitions_));
  if (first_id > 1) table.set_next_id(first_id);
  definition_facts_.push_back(TableCreated{name, std::move(columns)});
  return table;
}

void Engine::drop_table(Table& table) {
  definition_facts_.push_back(TableEmptied{table.schema().full_name(), true});
  databases_[table.schema().database].erase(table.schema().name);
  tables_.erase(table.id());
}

Table& Engine::truncate(Table& table) {
  TableSchema schema = table.schema();
  const TableId old = table.id();
  const TableId id(next_table_++);
  databases_[schema.database][schema.name] = id;
  const std::string name = schema.full_name();
  tables_.erase(old);
  auto& fresh = *(tables_[id] = std::make_unique<Table>(id, std::move(schema), ++definitions_));
  definition_facts_.push_back(TableEmptied{name, false});
  return fresh;
}

void Engine::add_columns(Table& table, std::vector<Column> columns, std::vector<Index> unique) {
  for (Column& column : columns) table.add_column(std::move(column));
  for (Index& index : unique) table.add_unique(std::move(index));
  definition_facts_.push_back(
      TableAltered{table.schema().full_name(), texts_of(table.schema().columns)});
}

void Engine::replace(Table& table, TableSchema schema, std::vector<MovedRow> rows,
                     std::uint64_t next_id) {
  const TableId id(next_table_++);
  const std::string name = schema.full_name();
  databases_[schema.database][schema.name] = id;
  auto fresh = std::make_unique<Table>(id, std::move(schema), ++definitions_);
  definition_facts_.push_back(TableAltered{name, texts_of(fresh->schema().columns)});
  for (MovedRow& moved : rows) {
    const Row& before = *table.find(moved.key)->newest();
    const std::string key = fresh->key_for(moved.row);
    RowUpdated fact{visible_,
                    name,
                    key_text_of(*fresh, key, moved.row),
                    key_text_of(table, moved.key, before),
                    image_of(table, before),
                    image_of(*fresh, moved.row)};
    if (fact.key != fact.key_before || fact.before != fact.row)
      definition_facts_.push_back(std::move(fact));
    fresh->push(key, {.writer = {},
                      .commit = visible_,
                      .row = std::make_shared<const Row>(std::move(moved.row))});
  }
  fresh->set_next_id(next_id);
  tables_.erase(table.id());
  tables_[id] = std::move(fresh);
}

void Engine::rename(Table& table, const std::string& database, const std::string& name) {
  const TableSchema before = table.schema();
  databases_[before.database].erase(before.name);
  databases_[database][name] = table.id();
  table.rename(database, name);
  for (const auto& [id, child] : tables_) child->follow_parent(before, table.schema());
  const std::string full_name = table.schema().full_name();
  definition_facts_.emplace_back(TableEmptied{before.full_name(), true});
  definition_facts_.emplace_back(TableCreated{full_name, texts_of(before.columns)});
  for (const auto& [key, record] : table.records()) {
    if (const auto row = record.newest_committed())
      definition_facts_.emplace_back(
          RowInserted{visible_, full_name, key_text_of(table, key, *row), image_of(table, *row)});
  }
}

const View* Engine::find_view(const std::string& database, const std::string& name) const {
  const auto found = std::ranges::find_if(views_, [&](const View& view) {
    return view.schema.database == database && view.schema.name == name;
  });
  return found == views_.end() ? nullptr : &*found;
}

void Engine::set_view(View view) {
  drop_view(view.schema.database, view.schema.name);
  views_.push_back(std::move(view));
}

void Engine::drop_view(const std::string& database, const std::string& name) {
  if (const View* view = find_view(database, name))
    views_.erase(views_.begin() + (view - views_.data()));
}

std::vector<std::pair<TableId, ForeignKey>> Engine::references_to(const std::string& database,
                                                                  const std::string& table) const {
  std::vector<std::pair<TableId, ForeignKey>> found;
  for (const auto& [id, child] : tables_) {
    for (const ForeignKey& key : child->schema().foreign_keys) {
      if (key.parent_database == database && key.parent == table) found.emplace_back(id, key);
    }
  }
  return found;
}

void Engine::state(const EngineFact& fact, sim::EventId cause) const {
  if (carrier_.state) carrier_.state(fact, cause);
}

std::map<std::string, const Table*> Engine::tables() const {
  std::map<std::string, const Table*> named;
  for (const auto& [id, table] : tables_) named.emplace(table->schema().full_name(), table.get());
  return named;
}

std::map<std::string, RowImage> Engine::committed_rows(const Table& table) const {
  std::map<std::string, RowImage> rows;
  auto next = rows.end();
  for (const auto& [key, record] : table.records()) {
    if (const auto row = record.newest_committed())
      next =
          std::next(rows.emplace_hint(next, key_text_of(table, key, *row), image_of(table, *row)));
  }
  return rows;
}

RowImage Engine::image_of(const Table& table, const Row& row) const {
  const std::vector<Column>& columns = table.schema().columns;
  RowImage image(columns.size());
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const Value& value = i < row.size() ? row[i] : columns[i].value_before_added;
    const ColumnType& type = columns[i].type;
    const bool is_bytes = type.kind == TypeKind::bit && type.length > 1;  // one bit is a truth
    auto& column = image[i];
    column.column = columns[i].name;
    if (const auto* text = value.as<std::string>(); text != nullptr && !is_bytes) {
      column.value.emplace(*text);
    } else if (!value.is_null()) {
      column.value.emplace(is_bytes ? to_string(sent_value(value, type)) : to_string(value));
    }
  }
  return image;
}

std::string Engine::key_text_of(const Table& table, const std::string& key, const Row& row) const {
  if (const Index* primary = table.schema().primary_key()) return key_text(row, primary->columns);
  std::uint64_t number = 0;
  for (const char byte : key) number = number << 8 | static_cast<unsigned char>(byte);
  return "row " + std::to_string(number);
}

}  // namespace logquake::database
