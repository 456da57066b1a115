// Every key that a scenario file may have for the Kafka platform itself, with its default and unit:
// what `logquake list` prints, what suggestions know, and what docs/kafka-scenarios.md is made of.
#pragma once

#include <cstdint>
#include <vector>

#include "harness/scenario/choice.h"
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

/// [cluster], [[topic]], [[database]], [connect] ... See kafka_workloads.h and kafka_checkers.h for
/// the others.
std::vector<Choice> kafka_keys();

}  // namespace logquake::scenario
