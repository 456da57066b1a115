// Bounds on the numbers and sizes that clients send. The simulation has one thread, so one request
// that takes long stops the whole platform.
#pragma once

#include <cstddef>
#include <cstdint>

namespace logquake::connect {

inline constexpr std::int64_t most_sink_tasks = 256;  // chosen: each is a consumer and a connection
inline constexpr std::int64_t most_topic_partitions = 10'000;  // as in a scenario's [[topic]]
inline constexpr std::int64_t most_milliseconds =
    315'360'000'000;                                 // ten years; sums of them fit a Duration
inline constexpr std::size_t most_settings = 1'000;  // chosen: of one connector
inline constexpr std::size_t most_aliases =
    100;  // chosen: transformations, predicates, topic groups
inline constexpr int most_decimal_digits = 1'000;       // chosen: SQL has 65
inline constexpr std::size_t most_avro_types = 20'000;  // chosen: in one schema
inline constexpr int most_avro_depth = 32;  // chosen: fits a task's stack in a debug build
inline constexpr std::int64_t most_avro_steps =
    1'000'000;  // chosen: for one record, or one comparison

}  // namespace logquake::connect
