// Topics that belong to the brokers themselves. Source: K-LOG-16.
#pragma once

#include <cstdint>
#include <string_view>

#include "models/protocol/ids.h"
#include "models/protocol/java_hash.h"

namespace logquake::kafka {

inline constexpr std::string_view offsets_topic = "__consumer_offsets";
inline constexpr std::string_view transactions_topic = "__transaction_state";
inline constexpr std::string_view share_state_topic = "__share_group_state";
constexpr bool is_internal(std::string_view topic) {
  return topic == offsets_topic || topic == transactions_topic || topic == share_state_topic;
}

/// The partition of __consumer_offsets that holds a group: abs(Java's hash of the name) mod
/// `partitions`, where abs(-2^31) is 0. Source: K-API-10.
constexpr std::int32_t partition_of_group(std::string_view group, std::int32_t partitions) {
  const std::int64_t hash = java_string_hash(group);
  return hash == INT32_MIN ? 0 : static_cast<std::int32_t>((hash < 0 ? -hash : hash) % partitions);
}

/// Returns the partition of __consumer_offsets that holds `group`, if that topic has `partitions`.
inline TopicPartition offsets_partition(std::string_view group, std::int32_t partitions) {
  return {std::string(offsets_topic), partition_of_group(group, partitions)};
}

}  // namespace logquake::kafka
