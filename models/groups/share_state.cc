#include "models/groups/share_state.h"

#include <algorithm>
#include <map>
#include <utility>

namespace logquake::kafka {
namespace {

/// Writes can overtake each other, so the higher delivery count wins, and then the later state.
std::vector<StateBatch> combined(const std::vector<StateBatch>& batches, std::int64_t start) {
  std::map<std::int64_t, std::pair<std::int16_t, RecordState>> records;
  for (const auto& [first, last, state, count] : batches) {
    for (auto offset = std::max(first, start); offset <= last; ++offset)
      records[offset] = std::max(records[offset], {count, state});
  }
  std::vector<StateBatch> all;
  for (const auto& [offset, record] : records) {
    if (!all.empty() && all.back().last_offset + 1 == offset &&
        std::pair(all.back().delivery_count, all.back().delivery_state) == record) {
      all.back().last_offset = offset;
    } else {
      all.push_back({offset, offset, record.second, record.first});
    }
  }
  return all;
}

}  // namespace

ErrorCode ShareState::apply(const InitializeState& request) {
  if (request.state_epoch < state_epoch) return ErrorCode::fenced_state_epoch;
  // Kafka would let a late copy of the first request erase the group's progress.
  if (request.state_epoch == state_epoch && request.start_offset == no_start_offset)
    return ErrorCode::none;
  *this = {request.state_epoch, leader_epoch, request.start_offset,
           request.start_offset == no_start_offset ? -1 : 0};
  return ErrorCode::none;
}

ErrorCode ShareState::apply(const ReadState& request) {
  if (request.leader_epoch == no_leader_epoch) return ErrorCode::none;
  if (request.leader_epoch < leader_epoch) return ErrorCode::fenced_leader_epoch;
  leader_epoch = request.leader_epoch;
  return ErrorCode::none;
}

ErrorCode ShareState::apply(const WriteState& request, bool takes_any_start) {
  if (request.leader_epoch < leader_epoch) return ErrorCode::fenced_leader_epoch;
  if (request.state_epoch < state_epoch) return ErrorCode::fenced_state_epoch;
  if (request.start_offset >= start_offset || takes_any_start) {
    start_offset = request.start_offset;
    complete_count = request.delivery_complete_count;
  }
  batches.insert(batches.end(), request.state_batches.begin(), request.state_batches.end());
  batches = combined(batches, start_offset);
  return ErrorCode::none;
}

}  // namespace logquake::kafka
