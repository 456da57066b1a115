// Checkers that test the precondition of each step of a Connect worker or task when it is taken,
// so that a wrong step is found without the second fault that would turn it into lost data.
#pragma once

#include "harness/scenario/checker.h"
#include "models/connect/worker/worker_config.h"

namespace logquake::scenario {

/// A worker's connectors, tasks and statuses follow from the config records that it has read.
CheckerFactory workers_follow_configs(const connect::WorkerConfig& worker);

/// Who may write which config record when, including zombie fencing.
CheckerFactory config_writes_are_allowed(const connect::WorkerConfig& worker);

/// Each assignment that the group coordinator stores, and what the workers make of it.
CheckerFactory rebalances_follow_protocol(const connect::WorkerConfig& worker);

/// When a source task polls, and which offsets it commits.
CheckerFactory sources_commit_in_order(const connect::WorkerConfig& worker, bool is_standalone);

/// The offsets that JDBC and Debezium sources give their records, and where they continue.
CheckerFactory source_offsets_are_exact();

/// What a sink task puts, retries and commits, given what its consumer returned.
CheckerFactory sinks_put_what_they_poll(const connect::WorkerConfig& worker);

}  // namespace logquake::scenario
