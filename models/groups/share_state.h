// What the share coordinator keeps of one share partition, as a pure state machine.
// Source: K-SHR-9, K-SHR-10.
#pragma once

#include <cstdint>
#include <vector>

#include "models/protocol/share_state_messages.h"

namespace logquake::kafka {

struct ShareState {
  std::int32_t state_epoch = 0;
  LeaderEpoch leader_epoch{};  // Invariant: it never falls.
  std::int64_t start_offset = no_start_offset;
  std::int32_t complete_count = -1;
  std::vector<StateBatch> batches{};  // Invariant: sorted, apart, and not below the start offset.
  bool operator==(const ShareState&) const = default;
  LOGQUAKE_FIELDS(state_epoch, leader_epoch, start_offset, complete_count, batches);

  // Each changes nothing if it returns an error.
  /// Errors: FENCED_STATE_EPOCH.
  ErrorCode apply(const InitializeState& request);
  /// The reader fences earlier leaders. Errors: FENCED_LEADER_EPOCH.
  ErrorCode apply(const ReadState& request);
  /// `takes_any_start` is an injected bug. Errors: FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH.
  ErrorCode apply(const WriteState& request, bool takes_any_start = false);
};

}  // namespace logquake::kafka
