// The transaction that a session is in.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "models/database/sql/statement.h"
#include "models/database/storage/engine.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// Begins by itself with the first statement that needs one, and ends with that statement unless
/// BEGIN was said or autocommit is off. Blocks where the engine's carrier blocks; rolls back when
/// it is destroyed. Source: C-DB-20 to 24, 31, 42.
class SessionTransaction {
 public:
  SessionTransaction(Engine& engine, std::uint32_t connection);
  ~SessionTransaction() { rollback("the session ended"); }
  SessionTransaction(const SessionTransaction&) = delete;
  SessionTransaction& operator=(const SessionTransaction&) = delete;

  /// The open transaction, or a new one.
  Transaction& current();
  bool is_open() const { return open_ != nullptr; }
  bool was_begun() const { return was_begun_; }
  bool has_changes() const { return open_ != nullptr && !open_->changes.empty(); }
  /// Whether each statement is a transaction of its own.
  bool ends_with_statement() const { return autocommit_ && !was_begun_; }

  /// Does one statement's work. An error undoes what the work did, a deadlock the whole
  /// transaction.
  SqlResult<ResultSet> run(const std::function<SqlResult<ResultSet>()>& work);

  void begin(const Begin& begin);
  void commit();
  void rollback(std::string_view why);
  void set_savepoint(const std::string& name);
  /// Errors: 1305 for a savepoint that does not exist.
  SqlStatus rollback_to(const std::string& savepoint);
  SqlStatus release(const std::string& savepoint);

  /// SET TRANSACTION. Errors: 1568 while one is in progress.
  SqlStatus set(const SetTransaction& set);
  /// Errors: 1792 in a READ ONLY transaction.
  SqlStatus may_write() const;

  /// Called after each statement that succeeded, with where its changes begin.
  std::function<void(std::size_t first_change)> after_statement;
  /// It is asked after each statement that has changed a row. Its error becomes the statement's.
  std::function<std::optional<SqlError>()> injected_error;
  Relay relay{};
  // The variables innodb_lock_wait_timeout and lock_wait_timeout.
  Duration row_lock_timeout;
  Duration definition_lock_timeout;

  // The variables autocommit, tx_isolation and tx_read_only.
  bool autocommits() const { return autocommit_; }
  /// Switching it on commits.
  void set_autocommit(bool on);
  Isolation isolation() const { return isolation_; }
  void set_isolation(Isolation isolation) { isolation_ = isolation; }
  bool is_read_only() const { return read_only_; }
  void set_read_only(bool on) { read_only_ = on; }

 private:
  Engine& engine_;
  std::uint32_t connection_;
  Transaction* open_ = nullptr;
  bool autocommit_ = true;
  bool was_begun_ = false;  // BEGIN was said
  Isolation isolation_;
  bool read_only_ = false;
  std::optional<Isolation> next_isolation_;  // of the next transaction alone
  std::optional<bool> next_read_only_;
};

}  // namespace logquake::database
