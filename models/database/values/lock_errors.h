// MariaDB's errors for a lock that a statement does not get.
#pragma once

#include "models/database/values/sql_error.h"

namespace logquake::database {

inline SqlError deadlock_error() {
  return SqlError::of(SqlErrorCode::deadlock,
                      "Deadlock found when trying to get lock; try restarting transaction");
}

inline SqlError lock_wait_timeout_error() {
  return SqlError::of(SqlErrorCode::lock_wait_timeout,
                      "Lock wait timeout exceeded; try restarting transaction");
}

}  // namespace logquake::database
