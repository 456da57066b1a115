// The engine's locks: whom the lock table makes wait, waits here.
#include <utility>

#include "models/database/storage/engine.h"
#include "models/database/values/lock_errors.h"
#include "sim/base/check.h"

namespace logquake::database {

LockName name_behind(const Table& table, const std::string& key) {
  const auto next = table.record_after(key);
  if (next == table.records().end())
    return {.table = table.id(), .index = 0, .key = {}, .is_end = true};
  return {.table = table.id(), .index = 0, .key = next->first};
}

bool Engine::show_writer(const Transaction& transaction, const LockName& name) {
  const Table* table = name.index == 0 && !name.is_end ? find(name.table) : nullptr;
  const Record* record = table == nullptr ? nullptr : table->find(name.key);
  if (record == nullptr || !record->has_uncommitted()) return false;
  const TransactionId writer = record->versions.back().writer;
  if (writer != transaction.id) locks_.make_explicit(writer, name);
  return writer == transaction.id;
}

SqlStatus Engine::lock(Transaction& transaction, const LockName& name, LockMode mode, bool& waited,
                       LockKind kind) {
  const bool is_insert = kind == LockKind::insert_intention;
  if (!is_insert && show_writer(transaction, name) && kind == LockKind::record) return {};
  const auto outcome = locks_.acquire(transaction.id, name, mode, kind);
  wake_all();
  waited = waited || outcome.victim || outcome.answer != LockTable::Answer::granted;
  if (outcome.answer == LockTable::Answer::granted) return {};
  return wait(transaction, name, is_insert, outcome.answer);
}

bool Engine::would_wait(Transaction& transaction, const LockName& name, LockMode mode) {
  return !show_writer(transaction, name) && locks_.would_wait(transaction.id, name, mode);
}

SqlStatus Engine::intend_insert(Transaction& transaction, TableId table, const std::string& key,
                                bool& waited) {
  const Table& rows = *find(table);
  if (rows.find(key) == nullptr) {
    return lock(transaction, name_behind(rows, key), LockMode::exclusive, waited,
                LockKind::insert_intention);
  }
  const LockName deleted{.table = table, .index = 0, .key = key};
  if (!would_wait(transaction, deleted, LockMode::exclusive)) return {};
  return lock(transaction, deleted, LockMode::exclusive, waited);
}

void Engine::pass_locks_on(const Table& table, const std::string& key) {
  if (table.find(key) == nullptr)
    locks_.join_gaps({.table = table.id(), .index = 0, .key = key}, name_behind(table, key));
}

std::vector<LockHolder> Engine::holders_before(const Transaction& transaction) const {
  std::vector<LockHolder> holders;
  for (const TransactionId id : locks_.waits_for(transaction.id)) {
    if (const auto holder = transactions_.find(id); holder != transactions_.end())
      holders.push_back({.connection = holder->second->connection});
  }
  return holders;
}

SqlStatus Engine::wait(Transaction& transaction, const LockName& name, bool is_insert_intention,
                       LockTable::Answer answer) {
  if (answer == LockTable::Answer::deadlock) return deadlock_error();
  const bool is_definition = name.index == LockName::definition;
  const Table* table = find(name.table);
  if (table != nullptr || name == all_writes() || name == all_commits()) {
    state(LockWaited{transaction.connection, table != nullptr ? table->schema().full_name() : "*.*",
                     is_definition         ? "definition"
                     : is_insert_intention ? "gap"
                                           : "row",
                     holders_before(transaction)},
          carrier_.cause ? carrier_.cause() : sim::EventId{});
  }
  const Duration timeout =
      is_definition ? transaction.definition_lock_timeout.value_or(settings_.lock_wait_timeout)
                    : transaction.row_lock_timeout.value_or(settings_.innodb_lock_wait_timeout);
  const bool woken =
      timeout > Duration::zero() && carrier_.wait && carrier_.wait(transaction.id, timeout);
  const LockTable::State now = locks_.state_of(transaction.id);
  if (now == LockTable::State::victim) return deadlock_error();
  if (now == LockTable::State::running) return {};
  const bool is_interrupted = std::exchange(transaction.is_interrupted, false);
  LOGQUAKE_CHECK(!woken || is_interrupted, "only the granted, victims and killed are woken");
  locks_.cancel(transaction.id);
  wake_all();
  if (is_interrupted)
    return SqlError::of(SqlErrorCode::query_interrupted, "Query execution was interrupted");
  return lock_wait_timeout_error();
}

void Engine::unlock(Transaction& transaction, const LockName& name, std::optional<LockMode> mode) {
  locks_.release(transaction.id, name, mode);
  wake_all();
}

void Engine::wake_all() {
  for (const TransactionId woken : locks_.take_woken()) {
    if (carrier_.wake) carrier_.wake(woken);
  }
}

std::optional<std::uint32_t> Engine::owner_of(const LockName& name) const {
  for (const auto& [id, transaction] : transactions_) {
    if (locks_.holds(id, name, LockMode::exclusive)) return transaction->connection;
  }
  return std::nullopt;
}

void Engine::cancel_wait(const Transaction& transaction) {
  locks_.cancel(transaction.id);
  wake_all();
}

SqlStatus Engine::sleep(std::uint32_t connection, Duration length) {
  // The carrier knows those who wait by their transactions.
  Transaction& sleeper = begin(connection, settings_.isolation, true);
  sleeper.is_sleeping = true;
  const bool is_killed = carrier_.wait && carrier_.wait(sleeper.id, length);
  finish(sleeper);
  if (is_killed)
    return SqlError::of(SqlErrorCode::query_interrupted, "Query execution was interrupted");
  return {};
}

}  // namespace logquake::database
