// SHOW SLAVE STATUS, and SHOW STATUS as far as it is about replication.
#pragma once

#include <cstdint>

#include "models/database/storage/replication_state.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// `now` in seconds since 1970.
ResultSet replica_status(const ReplicationState& state, std::int64_t now);
/// Variable_name and Value, in the order of the names.
ResultSet replication_counters(const ReplicationState& state);

}  // namespace logquake::database
