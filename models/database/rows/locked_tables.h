// LOCK TABLES, and FLUSH TABLES WITH READ LOCK.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "models/database/storage/engine.h"
#include "models/database/values/sql_error.h"

namespace logquake::database {

/// The tables that a session has for itself: a transaction of their own holds their definitions,
/// until UNLOCK TABLES, START TRANSACTION or the end of the session. Source: MariaDB,
/// "LOCK TABLES".
class LockedTables {
 public:
  LockedTables(Engine& engine, std::uint32_t connection)
      : engine_(engine), connection_(connection) {}
  ~LockedTables() {
    release();
    release_everything();
  }
  LockedTables(const LockedTables&) = delete;
  LockedTables& operator=(const LockedTables&) = delete;

  /// A table's database and its own name.
  using Name = std::pair<std::string, std::string>;

  /// Blocks until others are done with the tables. Errors: 1066 for one that is named twice; those
  /// of Engine::lock().
  SqlStatus lock(std::vector<Name> names, std::vector<Name> to_read, Duration timeout);
  void release();
  /// Blocks until the statements that write are over; then nobody writes or commits until
  /// release_everything() (C-DB-36). Errors: 1192; those of Engine::lock().
  SqlStatus lock_everything(Duration timeout);
  void release_everything();
  bool has_everything() const { return freezer_ != nullptr; }
  /// Errors: 1099 for a table that is locked to be read.
  SqlStatus may_write(const Name& name) const;
  bool are_any() const { return holder_ != nullptr; }
  /// Whether this table is among them. Errors: 1100 where only others are.
  SqlResult<bool> include(const std::string& database, const std::string& table) const;

 private:
  Engine& engine_;
  std::uint32_t connection_;
  Transaction* holder_ = nullptr;
  Transaction* freezer_ = nullptr;
  std::vector<Name> names_{};    // sorted
  std::vector<Name> to_read_{};  // of these
};

}  // namespace logquake::database
