// The brokers' trace events for share groups.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// The values of ShareRecordsSettled::why, in the order of Settlement::Why.
namespace settled_by {
inline constexpr std::string_view gap = "reported as a gap";
inline constexpr std::string_view accept = "accepted";
inline constexpr std::string_view release = "released";
inline constexpr std::string_view reject = "rejected";
inline constexpr std::string_view expiry = "lock expired";
inline constexpr std::string_view close = "session closed";
inline constexpr std::string_view compaction = "compacted";
inline constexpr std::string_view abort = "aborted";
inline constexpr std::array all{gap, accept, release, reject, expiry, close, compaction, abort};
/// `why` is a Settlement::Why or an AcknowledgeType.
std::string text_of(auto why) { return std::string(all.at(static_cast<std::size_t>(why))); }
/// These make a record available again, unless it has reached the delivery limit.
constexpr bool is_release(std::string_view why) {
  return why == release || why == expiry || why == close;
}
}  // namespace settled_by

struct ShareAssignment {
  std::string member{};
  std::string client_host{};
  std::vector<TopicPartition> partitions{};
  bool operator==(const ShareAssignment&) const = default;
  LOGQUAKE_FIELDS(member, client_host, partitions);
};

struct ShareGroupUpdated {
  static constexpr std::string_view kind = "share.group-updated";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  BrokerId coordinator{};
  std::int32_t epoch = 0;
  std::vector<ShareAssignment> members{};
  LOGQUAKE_FIELDS(group, coordinator, epoch, members);
  std::string sentence() const {
    return format("share group {} has epoch {}, with members: {}", group, epoch, members.size());
  }
};

/// A leader has read the state of a share partition. `load` tells its loads apart, here and below.
struct SharePartitionLoaded {
  static constexpr std::string_view kind = "share.partition-loaded";
  static constexpr sim::Level level = sim::Level::info;
  std::string group{};
  TopicPartition partition{};
  BrokerId broker{};
  std::int64_t load = 0;
  std::int64_t start_offset = 0;
  std::string reset{};  // share.auto.offset.reset, if no start offset was stored
  LOGQUAKE_FIELDS(group, partition, broker, load, start_offset, reset);
  std::string sentence() const {
    return format("serves {} to share group {} from offset {}", partition, group, start_offset);
  }
};

/// The records are of one record batch.
struct ShareRecordsAcquired {
  static constexpr std::string_view kind = "share.records-acquired";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  TopicPartition partition{};
  BrokerId broker{};
  std::int64_t load = 0;  // For a real broker it is the leader epoch.
  std::string member{};
  std::int64_t offset = 0;
  std::int64_t last_offset = 0;
  std::int32_t delivery_count = 0;
  LeaderEpoch batch_epoch{};
  // The group's settings at that time; a real broker does not tell them.
  std::int32_t delivery_limit = 0;
  std::int32_t max_locks = 0;
  bool reads_committed = false;
  bool begins_batch = false;
  LOGQUAKE_FIELDS(group, partition, broker, load, member, offset, last_offset, delivery_count);
  std::string sentence() const {
    return format("locks offsets {} to {} of {} for share group {}: delivery {}", offset,
                  last_offset, partition, group, delivery_count);
  }
};

/// The records are to be acknowledged or archived. That may be stored although the leader never hears of it.
struct ShareSettlementBegan {
  static constexpr std::string_view kind = "share.settlement-began";
  static constexpr sim::Level level = sim::Level::trace;
  std::string group{};
  TopicPartition partition{};
  std::int64_t offset = 0;
  std::int64_t last_offset = 0;
  std::string why{};
  LOGQUAKE_FIELDS(group, partition, offset, last_offset, why);
  std::string sentence() const {
    return format("begins to store offsets {} to {} of {} for share group {}: {}", offset,
                  last_offset, partition, group, why);
  }
};

/// The leader's change counts: it is stored, or needs no write.
struct ShareRecordsSettled {
  static constexpr std::string_view kind = "share.records-settled";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  TopicPartition partition{};
  BrokerId broker{};
  std::int64_t load = 0;
  std::int64_t offset = 0;
  std::int64_t last_offset = 0;
  std::string why{};
  bool is_final = false;            // they are acknowledged or archived
  std::int32_t delivery_limit = 0;  // of the group at that time; a real broker does not tell it
  LOGQUAKE_FIELDS(group, partition, broker, load, offset, last_offset, why, is_final);
  std::string sentence() const {
    return format("unlocks offsets {} to {} of {} for share group {}: {}", offset, last_offset,
                  partition, group, why);
  }
};

struct ShareStartMoved {
  static constexpr std::string_view kind = "share.start-moved";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  TopicPartition partition{};
  BrokerId broker{};
  std::int64_t load = 0;
  std::int64_t start_offset = 0;
  bool follows_retention = false;
  LOGQUAKE_FIELDS(group, partition, broker, load, start_offset, follows_retention);
  std::string sentence() const {
    return format("moves the start offset of share group {} in {} to {}", group, partition,
                  start_offset);
  }
};

/// The share coordinator has changed a state in its memory, and begins to append it.
struct ShareStateChanged {
  static constexpr std::string_view kind = "share.state-changed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  TopicPartition partition{};
  BrokerId coordinator{};
  TopicPartition home{};  // of __share_group_state
  std::int64_t start_offset_before = 0;
  std::int64_t start_offset = 0;
  bool is_reset = false;  // It is initialized anew, or deleted.
  LOGQUAKE_FIELDS(group, partition, coordinator, home, start_offset_before, start_offset, is_reset);
  std::string sentence() const {
    return format("stores start offset {} of share group {} in {}", start_offset, group, partition);
  }
};

/// A real broker got a fetch whose connection then ended. The fetch may have acquired records.
struct ShareFetchUnanswered {
  static constexpr std::string_view kind = "share.fetch-unanswered";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  LOGQUAKE_FIELDS(group);
  std::string sentence() const {
    return format("sees that a fetch of share group {} was never answered", group);
  }
};

/// A broker withholds the records up to `offset`, which are in its log. Only this shows a skip from outside.
struct ShareFetchEmpty {
  static constexpr std::string_view kind = "share.fetch-empty";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  TopicPartition partition{};
  std::int64_t offset = 0;
  LOGQUAKE_FIELDS(group, partition, offset);
  std::string sentence() const {
    return format("has no record of {} up to offset {} for share group {}", partition, offset,
                  group);
  }
};

using ShareFacts = sim::FactList<ShareGroupUpdated, SharePartitionLoaded, ShareRecordsAcquired,
                                 ShareFetchEmpty, ShareFetchUnanswered, ShareSettlementBegan,
                                 ShareRecordsSettled, ShareStartMoved, ShareStateChanged>;

}  // namespace logquake::kafka
