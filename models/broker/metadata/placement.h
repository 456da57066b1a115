// Which brokers get the replicas of new partitions: in turn, and in as many racks as can be.
// Source: K-CTL-18.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "models/broker/metadata/cluster_metadata.h"
#include "models/protocol/errors.h"

namespace logquake::kafka {

/// Brokers and where they stand; empty for one that does not say.
using Racks = std::map<BrokerId, std::string>;

struct Placement {
  std::int32_t partitions = 1;
  std::int32_t replication_factor = 1;
  std::size_t start = 0;  // the place of the broker that would lead partition 0
  std::size_t shift = 0;  // between a leader and its first follower
  std::int32_t first_partition = 0;
};

/// Errors: INVALID_REPLICATION_FACTOR; UNKNOWN_SERVER_ERROR where some have a rack and some none.
Outcome<std::vector<Replicas>> place_replicas(const Racks& brokers, const Placement& wanted);

}  // namespace logquake::kafka
