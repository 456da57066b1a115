// Checkers of the preconditions of each step that a replica, a controller or a Raft node takes.
// A wrong step mostly does harm only after a second rare event; these do not wait for it.
#pragma once

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// A replica's appends, watermarks, ISR changes, responses and files fit its role and its log.
CheckerFactory replica_steps_are_valid();

/// ZooKeeper mode: each partition state follows from the one before, and brokers are sent only
/// what is stored.
CheckerFactory partition_states_are_valid();

/// A Raft node votes, leads, commits and responds only as its messages and its disk allow.
CheckerFactory raft_steps_are_valid();

/// Each batch of the KRaft controller follows from its request and from the batches before it.
CheckerFactory metadata_records_are_valid();

}  // namespace logquake::scenario
