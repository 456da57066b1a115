// Checkers that compare each step of a coordinator, a leader or a client with the requests, responses
// and records before it. They need no second fault to turn a wrong step into harm.
#pragma once

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// Group coordinators, with that many partitions of __consumer_offsets.
CheckerFactory groups_follow_requests(std::int32_t partitions);
/// Transaction coordinators, which keep an unused id for at least `id_expiration`.
CheckerFactory transactions_follow_requests(Duration id_expiration);
/// The producer state of partition leaders, which keep an idle producer for at least `expiration`.
CheckerFactory leaders_fence_producers(bool verifies_partitions, Duration expiration);
CheckerFactory producers_follow_responses();
CheckerFactory consumers_follow_responses();

}  // namespace logquake::scenario
