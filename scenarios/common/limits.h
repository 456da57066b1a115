// The largest values that a scenario file may give, and shared defaults.
#pragma once

#include <cstdint>

#include "sim/base/time.h"

namespace logquake::scenario {

inline constexpr std::int64_t most_zookeeper_servers = 7;  // the largest of any use (Z-TQ-1)
// Chosen: as far as benchmarks/growth measures.
inline constexpr std::int64_t most_brokers = 90;
inline constexpr std::int64_t most_workers = 9;
inline constexpr std::int64_t most_partitions = 10'000;
inline constexpr std::int64_t most_members = 1000;
inline constexpr std::int64_t most_rounds = 1'000'000'000;
inline constexpr std::int64_t most_keys = 1'000'000;
inline constexpr std::int64_t most_value_bytes = 1'000'000;
inline constexpr Duration source_offset_patience = 30s;  // of source-offsets-are-stored

}  // namespace logquake::scenario
