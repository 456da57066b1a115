#include "models/database/rows/locked_tables.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::database {

SqlStatus LockedTables::lock(std::vector<Name> names, std::vector<Name> to_read, Duration timeout) {
  names.insert(names.end(), to_read.begin(), to_read.end());
  std::sort(names.begin(), names.end());  // so that two who lock the same never block each other
  const auto twice = std::adjacent_find(names.begin(), names.end());
  if (twice != names.end()) {
    return SqlError{.code = SqlErrorCode{1066},
                    .sqlstate = "42000",
                    .message = format("Not unique table/alias: '{}'", twice->second)};
  }
  holder_ = &engine_.begin(connection_, engine_.settings().isolation, false);
  holder_->definition_lock_timeout = timeout;
  for (const auto& [database, table] : names) {
    const Table* found = engine_.find(database, table);
    if (found == nullptr) continue;  // dropped while we waited for another one
    bool waited = false;
    const LockName definition{.table = found->id(), .index = LockName::definition, .key = {}};
    auto status =
        contains(to_read, Name{database, table})
            ? engine_.lock(*holder_, definition, LockMode::shared, waited, LockKind::freezing)
            : engine_.lock(*holder_, definition, LockMode::exclusive, waited);
    if (!status.ok()) {
      release();
      return status;
    }
  }
  names_ = std::move(names);
  to_read_ = std::move(to_read);
  return {};
}

void LockedTables::release() {
  names_.clear();
  to_read_.clear();
  if (holder_ == nullptr) return;
  Transaction& holder = *holder_;
  holder_ = nullptr;
  engine_.rollback(holder, "tables unlocked");  // it has no changes
}

SqlStatus LockedTables::lock_everything(Duration timeout) {
  if (are_any()) {
    return SqlError::of(SqlErrorCode::has_locked_tables,
                        "Can't execute the given command because you have active locked tables or "
                        "an active transaction");
  }
  if (freezer_ != nullptr) return {};
  freezer_ = &engine_.begin(connection_, engine_.settings().isolation, false);
  freezer_->definition_lock_timeout = timeout;
  for (const LockName& name : {all_writes(), all_commits()}) {
    bool waited = false;
    auto status = engine_.lock(*freezer_, name, LockMode::shared, waited, LockKind::freezing);
    if (status.ok()) continue;
    release_everything();
    return status;
  }
  return {};
}

void LockedTables::release_everything() {
  if (freezer_ != nullptr) engine_.rollback(*std::exchange(freezer_, nullptr), "tables unlocked");
}

SqlStatus LockedTables::may_write(const Name& name) const {
  if (!contains(to_read_, name)) return {};
  return SqlError::of(
      SqlErrorCode::table_not_locked_for_write,
      format("Table '{}' was locked with a READ lock and can't be updated", name.second));
}

SqlResult<bool> LockedTables::include(const std::string& database, const std::string& table) const {
  if (holder_ == nullptr) return false;
  if (std::binary_search(names_.begin(), names_.end(), Name{database, table})) return true;
  return SqlError::of(SqlErrorCode::table_not_locked,
                      format("Table '{}' was not locked with LOCK TABLES", table));
}

}  // namespace logquake::database
