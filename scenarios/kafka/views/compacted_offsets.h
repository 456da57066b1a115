// The offsets that compaction has removed on any replica.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "models/broker/storage_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/transaction_log.h"

namespace logquake::scenario {

/// A batch keeps its last offset when compaction removes its last records, and a consumer's position
/// moves to the batch's end. So a commit may pass offsets that were never delivered.
class CompactedOffsets {
 public:
  void add(const kafka::LogCleaned& cleaned) {
    for (const auto& range : cleaned.removed) {
      auto& end = ends_[cleaned.partition][range.first];
      end = std::max(end, range.last + 1);
    }
  }

  /// The first offset from `offset` on that was not removed.
  kafka::Offset next_kept(const kafka::TopicPartition& partition, kafka::Offset offset) const {
    const auto ranges = ends_.find(partition);
    if (ranges == ends_.end()) return offset;
    for (const auto& [first, end] : ranges->second) {
      if (first > offset) break;
      offset = std::max(offset, end);
    }
    return offset;
  }

  /// The same, also past transaction markers and aborted records.
  kafka::Offset next_readable(const kafka::TopicPartition& partition, kafka::Offset offset,
                              const TransactionLog& transactions) const {
    while (true) {
      const auto next = transactions.next_visible(partition, next_kept(partition, offset));
      if (next == offset) return next;
      offset = next;
    }
  }

 private:
  std::map<kafka::TopicPartition, std::map<kafka::Offset, kafka::Offset>> ends_;  // by first offset
};

}  // namespace logquake::scenario
