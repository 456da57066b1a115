// What Connect workers state about their group, where there are several. Kinds and field names are
// an interface.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::connect {

/// A round of a rebalance is over for this worker: it has stopped what was revoked, and holds this.
struct GroupJoined {
  static constexpr std::string_view kind = "connect.group-joined";
  static constexpr sim::Level level = sim::Level::info;
  std::string worker{};
  std::int32_t generation = 0;
  std::string leader{};
  std::vector<std::string> connectors{};
  std::vector<std::string> tasks{};
  Duration delay{};  // for which the leader leaves lost work unassigned (C-GRP-12)
  LOGQUAKE_FIELDS(worker, generation, leader, connectors, tasks, delay);
  std::string sentence() const;
};

/// The worker has had no coordinator for a heartbeat's time, and must stop all it runs (C-GRP-17).
struct CoordinatorLost {
  static constexpr std::string_view kind = "connect.coordinator-lost";
  static constexpr sim::Level level = sim::Level::warn;
  std::string worker{};
  LOGQUAKE_FIELDS(worker);
  std::string sentence() const;
};

/// All that this file declares.
using WorkerGroupFacts = sim::FactList<GroupJoined, CoordinatorLost>;

}  // namespace logquake::connect
