#include "models/database/execution/session_functions.h"

#include <algorithm>

#include "models/database/execution/session.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

Duration seconds_argument(const Value& value) {
  constexpr double a_year = 31'536'000;
  return std::chrono::microseconds(
      static_cast<std::int64_t>(std::clamp(number_of(value), 0.0, a_year) * 1e6));
}

SqlResult<Value> get_named_lock(StatementContext& session, const std::string& name,
                                const Value& timeout) {
  if (timeout.is_null() || number_of(timeout) < 0) {
    session.warn("Warning", SqlErrorCode{1411},
                 format("Incorrect timeout value: '{}' for function get_lock", timeout));
    return Value::null();
  }
  const SqlStatus status = session.named_locks.acquire(name, seconds_argument(timeout));
  if (status.ok() || status.error().code == SqlErrorCode::lock_wait_timeout)
    return Value::boolean(status.ok());
  if (status.error().code == SqlErrorCode::query_interrupted) return Value::null();
  return status.error();
}

/// In a transaction of its own, because a rollback does not give the value back.
SqlResult<Value> next_sequence_value(StatementContext& session, const TableName& name) {
  const auto database = session.database_of(name);
  if (!database) return database.error();
  if (auto status = session.transaction.may_write(); !status.ok()) return status.error();
  constexpr std::uint64_t steps_of_a_commit = 5'000;
  if (auto status = session.budget.spend(steps_of_a_commit); !status.ok()) return status.error();
  const Table* table = session.engine.find(*database, name.table);
  if (table == nullptr)
    return SqlError::of(SqlErrorCode::unknown_sequence,
                        format("Unknown SEQUENCE: '{}'", name.table));
  if (!table->schema().is_sequence)
    return SqlError::of(SqlErrorCode::not_a_sequence,
                        format("'{}' is not a SEQUENCE", table->schema().full_name()));
  // On the heap: a task's stack is small.
  const auto own = std::make_unique<Session>(
      session.engine, SessionSettings{session.view.connection_id, session.view.user, *database});
  const std::string sequence = quoted_name(name.table);
  Value next;
  for (const std::string& sql :
       {format("SET sql_log_bin = {}, autocommit = 0", session.is_logged ? 1 : 0),
        format("SELECT next_not_cached_value FROM {} WHERE next_not_cached_value <= maximum_value "
               "FOR UPDATE",
               sequence),
        format("UPDATE {} SET next_not_cached_value = LEAST(next_not_cached_value + "
               "GREATEST(increment, 1), maximum_value + 1)",
               sequence),
        std::string("COMMIT")}) {
    const auto answer = own->execute(sql);
    if (!answer) return answer.error();
    if (!answer->rows.empty()) next = answer->rows.front().front();
  }
  if (!next.is_null()) return next;
  return SqlError::of(SqlErrorCode::sequence_exhausted,
                      format("Sequence '{}.{}' has run out", *database, name.table));
}

}  // namespace

SqlResult<Value> call_session_function(StatementContext& session, std::string_view name,
                                       std::span<const Value> arguments) {
  if (!session.may_block)
    return not_modelled(format("{} elsewhere than in a SELECT list, DO or SET", name));
  if (name == "NEXTVAL")
    return next_sequence_value(session, {to_string(arguments[0]), to_string(arguments[1])});
  if (name == "RELEASE_ALL_LOCKS") return Value(session.named_locks.release_all());
  if (name == "SLEEP") {
    const Duration length = seconds_argument(arguments[0]);
    const SqlStatus slept = length > Duration::zero()
                                ? session.engine.sleep(session.view.connection_id, length)
                                : SqlStatus();
    if (!slept.ok()) return slept.error();
    return Value::integer(0);
  }
  constexpr std::size_t longest_name = 192;
  const std::string lock = to_string(arguments[0]);
  if (arguments[0].is_null() || lock.empty()) return Value::null();
  if (lock.size() > longest_name)
    return SqlError::of(SqlErrorCode::name_too_long,
                        format("Identifier name '{}...' is too long", lock.substr(0, 97)));
  if (name == "GET_LOCK") return get_named_lock(session, lock, arguments[1]);
  const auto owner = session.named_locks.owner_of(lock);
  if (name == "IS_FREE_LOCK") return Value::boolean(!owner);
  if (!owner) return Value::null();
  return name == "IS_USED_LOCK" ? Value::integer(*owner)
                                : Value::boolean(session.named_locks.release(lock));
}

}  // namespace logquake::database
