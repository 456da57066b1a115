// What a follower states that can copy no more.
#pragma once

#include <string>
#include <string_view>

#include "models/protocol/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// Its log ends inside one of its leader's batches, so it fetches the partition no more until there
/// is news about its leadership (K-REP-17).
struct PartitionFailed {
  static constexpr std::string_view kind = "broker.partition-failed";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  BrokerId broker;
  BrokerId leader;
  Offset log_end;
  LOGQUAKE_FIELDS(partition, broker, leader, log_end);
  std::string sentence() const {
    return logquake::format(
        "broker {} marks {} as failed: its log ends at {}, inside a batch of leader {} "
        "(UnexpectedAppendOffsetException)",
        broker, partition, log_end, leader);
  }
};

using FollowerFacts = sim::FactList<PartitionFailed>;

}  // namespace logquake::kafka
