// Kafka with ZooKeeper accepts any number of partitions; a simulation has to hold them all in one
// process.
#pragma once

#include <cstdint>

namespace logquake::kafka {

/// The most partitions that a topic may have, and that one request may add.
/// Chosen: as far as benchmarks/growth measures.
inline constexpr std::int64_t partition_limit = 10'000;

}  // namespace logquake::kafka
