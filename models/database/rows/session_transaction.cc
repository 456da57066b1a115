#include "models/database/rows/session_transaction.h"

#include <algorithm>

#include "models/database/values/schema.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

auto find_mark(std::vector<Transaction::Mark>& marks, const std::string& name) {
  return std::find_if(marks.begin(), marks.end(),
                      [&name](const auto& mark) { return same_name(mark.name, name); });
}

SqlError no_savepoint(const std::string& name) {
  return SqlError::of(SqlErrorCode::function_missing, format("SAVEPOINT {} does not exist", name));
}

}  // namespace

SessionTransaction::SessionTransaction(Engine& engine, std::uint32_t connection)
    : row_lock_timeout(engine.settings().innodb_lock_wait_timeout),
      definition_lock_timeout(engine.settings().lock_wait_timeout),
      engine_(engine),
      connection_(connection),
      isolation_(engine.settings().isolation) {}

Transaction& SessionTransaction::current() {
  if (open_ == nullptr) {
    const Isolation isolation = next_isolation_.value_or(isolation_);
    const bool read_only = next_read_only_.value_or(read_only_);
    next_isolation_.reset();
    next_read_only_.reset();
    open_ = &engine_.begin(connection_, isolation, read_only);
    open_->relay = relay;
  }
  open_->row_lock_timeout = row_lock_timeout;
  open_->definition_lock_timeout = definition_lock_timeout;
  return *open_;
}

SqlResult<ResultSet> SessionTransaction::run(const std::function<SqlResult<ResultSet>()>& work) {
  const Transaction::Mark mark = current().mark();
  SqlResult<ResultSet> result = work();
  if (result && injected_error && open_->changes.size() > mark.changes) {
    if (auto error = injected_error()) result = *std::move(error);
  }
  if (!result && result.error().code == SqlErrorCode::deadlock) {
    rollback("deadlock");  // the session is out of it (C-DB-31)
    return result;
  }
  if (!result) engine_.undo_to(*open_, mark);  // the statement alone (C-DB-42)
  if (result && after_statement) after_statement(mark.changes);
  engine_.close_statement(*open_);
  if (ends_with_statement()) commit();
  return result;
}

void SessionTransaction::begin(const Begin& begin) {
  commit();
  if (begin.read_only) next_read_only_ = true;
  was_begun_ = true;
  if (begin.consistent_snapshot && current().isolation >= Isolation::repeatable_read)
    engine_.open_view(current());
}

void SessionTransaction::commit() {
  was_begun_ = false;
  if (open_ == nullptr) return;
  Transaction& done = *open_;
  open_ = nullptr;
  engine_.commit(done);
}

void SessionTransaction::rollback(std::string_view why) {
  was_begun_ = false;
  if (open_ == nullptr) return;
  Transaction& undone = *open_;
  open_ = nullptr;
  engine_.rollback(undone, why);
}

void SessionTransaction::set_savepoint(const std::string& name) {
  if (ends_with_statement()) return;  // there is nothing to go back in
  auto& marks = current().savepoints;
  std::erase_if(marks, [&name](const auto& mark) { return same_name(mark.name, name); });
  marks.push_back(engine_.savepoint(current(), name));
}

SqlStatus SessionTransaction::rollback_to(const std::string& savepoint) {
  if (open_ == nullptr) return no_savepoint(savepoint);
  auto& marks = open_->savepoints;
  const auto found = find_mark(marks, savepoint);
  if (found == marks.end()) return no_savepoint(savepoint);
  engine_.undo_to(*open_, *found);
  marks.erase(found + 1, marks.end());
  return {};
}

SqlStatus SessionTransaction::release(const std::string& savepoint) {
  if (open_ == nullptr) return no_savepoint(savepoint);
  auto& marks = open_->savepoints;
  const auto found = find_mark(marks, savepoint);
  if (found == marks.end()) return no_savepoint(savepoint);
  marks.erase(found, marks.end());
  return {};
}

SqlStatus SessionTransaction::set(const SetTransaction& set) {
  using Scope = SetTransaction::Scope;
  if (set.scope == Scope::global) return not_modelled("SET GLOBAL TRANSACTION");
  if (set.scope == Scope::session) {
    isolation_ = set.isolation.value_or(isolation_);
    read_only_ = set.read_only.value_or(read_only_);
    return {};
  }
  if (open_ != nullptr || was_begun_) {
    return SqlError{
        .code = SqlErrorCode{1568},
        .sqlstate = "25001",
        .message =
            "Transaction characteristics can't be changed while a transaction is in progress"};
  }
  if (set.isolation) next_isolation_ = set.isolation;
  if (set.read_only) next_read_only_ = set.read_only;
  return {};
}

SqlStatus SessionTransaction::may_write() const {
  const bool read_only = open_ != nullptr ? open_->read_only : next_read_only_.value_or(read_only_);
  if (!read_only) return {};
  return SqlError::of(SqlErrorCode::cannot_start_transaction_readonly,
                      "Cannot execute statement in a READ ONLY transaction");
}

void SessionTransaction::set_autocommit(bool on) {
  if (on && !autocommit_) commit();
  autocommit_ = on;
}

}  // namespace logquake::database
