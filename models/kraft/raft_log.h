// The metadata log in memory: a snapshot, and the entries after it.
#pragma once

#include <algorithm>
#include <vector>

#include "models/kraft/raft_messages.h"

namespace logquake::kafka::kraft {

struct RaftLog {
  Snapshot snapshot{};
  std::vector<Entry> entries{};

  std::int64_t start() const { return snapshot.position.end; }
  std::int64_t end() const { return start() + std::ssize(entries); }
  const Entry& at(std::int64_t offset) const {
    return entries.at(static_cast<std::size_t>(offset - start()));
  }
  /// Of the log's prefix below `offset`.
  LogPosition position_at(std::int64_t offset) const {
    return offset == start() ? snapshot.position : LogPosition{at(offset - 1).epoch, offset};
  }
  LogPosition position() const { return position_at(end()); }
  /// The latest VotersRecord below `offset`; empty without one.
  const std::vector<Voter>& voters_at(std::int64_t offset) const {
    while (--offset >= start()) {
      if (!at(offset).voters.empty()) return at(offset).voters;
    }
    return snapshot.voters;
  }
  /// Where the latest epoch up to `epoch` ends.
  LogPosition end_of(std::int32_t epoch) const {
    return position_at(
        start() + (std::ranges::upper_bound(entries, epoch, {}, &Entry::epoch) - entries.begin()));
  }
};

}  // namespace logquake::kafka::kraft
