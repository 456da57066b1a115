#include "models/database/rows/named_locks.h"

#include <utility>

namespace logquake::database {
namespace {

LockName user_lock(const std::string& name) {
  return {.table = {}, .index = LockName::definition, .key = "user:" + name};
}

}  // namespace

SqlStatus NamedLocks::acquire(const std::string& name, Duration timeout) {
  if (holder_ == nullptr) holder_ = &engine_.begin(connection_, engine_.settings().isolation, true);
  // A try that does not wait must not count as a part of a deadlock.
  if (timeout == Duration::zero() &&
      engine_.would_wait(*holder_, user_lock(name), LockMode::exclusive) && !counts_.contains(name))
    return SqlError::of(SqlErrorCode::lock_wait_timeout, "Lock wait timeout exceeded");
  holder_->definition_lock_timeout = timeout;
  bool waited = false;
  auto status = engine_.lock(*holder_, user_lock(name), LockMode::exclusive, waited);
  if (status.ok()) {
    ++counts_[name];
  } else {
    engine_.cancel_wait(*holder_);
  }
  return status;
}

bool NamedLocks::release(const std::string& name) {
  const auto held = counts_.find(name);
  if (held == counts_.end()) return false;
  if (--held->second > 0) return true;
  counts_.erase(held);
  engine_.unlock(*holder_, user_lock(name));
  return true;
}

std::int64_t NamedLocks::release_all() {
  std::int64_t released = 0;
  for (const auto& [name, count] : std::exchange(counts_, {})) released += count;
  if (holder_ != nullptr) engine_.rollback(*std::exchange(holder_, nullptr), "locks released");
  return released;
}

std::optional<std::uint32_t> NamedLocks::owner_of(const std::string& name) const {
  return engine_.owner_of(user_lock(name));
}

}  // namespace logquake::database
