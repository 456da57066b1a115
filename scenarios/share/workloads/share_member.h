// A member of a share group that polls, handles each record and acknowledges it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "scenarios/common/progress.h"
#include "scenarios/share/plan/share_plan.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

struct ShareRecordHandled {
  static constexpr std::string_view kind = "workload.share-record-handled";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  kafka::LeaderEpoch leader_epoch{};
  bool has_failed = false;
  bool is_accepted = false;
  LOGQUAKE_FIELDS(group, partition, offset, has_failed, is_accepted);
  std::string sentence() const {
    return format("{} offset {} of {} for share group {}",
                  has_failed ? "fails to process" : "processes", offset, partition, group);
  }
};

/// Runs until its node dies, and counts the records that it gets.
[[noreturn]] void run_share_member(sim::Node& node, const ShareWorkload& workload,
                                   Progress& progress);

}  // namespace logquake::scenario
