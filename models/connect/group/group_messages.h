// What workers tell each other through the group's coordinator, which reads none of it. It is JSON
// here, not Kafka's binary layout. Source: C-GRP-1, 3.
#pragma once

#include <cstdint>
#include <string>

#include "models/connect/group/work.h"
#include "sim/base/bytes.h"
#include "sim/base/time.h"

namespace logquake::connect {

/// What a worker joins with.
struct WorkerState {
  std::string worker{};  // where its REST interface is, "connect-1:8083"
  std::int64_t config_offset = 0;
  Work work{};
  /// The generation that revoked only work which it did not hold; zero for none. A real worker sends
  /// its whole last assignment, so its next JoinGroup differs and starts a rebalance (C-GRP-7).
  std::int64_t revoked_in = 0;
};

/// What the leader answers each.
struct WorkerAssignment {
  bool is_mismatch = false;  // the leader has not read as far as some member
  std::string leader{};
  std::int64_t config_offset = 0;
  Work assigned{};
  Work revoked{};
  Duration delay{};
};

Bytes bytes_of(const WorkerState& state);
Bytes bytes_of(const WorkerAssignment& assignment);
/// Bytes that are neither give one that holds nothing, and a mismatch.
WorkerState worker_state_in(ByteView bytes);
WorkerAssignment worker_assignment_in(ByteView bytes);

}  // namespace logquake::connect
