#include "models/broker/replication/replica_keys.h"

namespace logquake::kafka {

ReplicaKey ReplicaKeys::of(const TopicPartition& partition) {
  const auto [entry, is_new] = keys_[partition.topic].try_emplace(partition.partition, next_);
  if (is_new) next_ = ReplicaKey(next_.value() + 1);
  return entry->second;
}

std::optional<ReplicaKey> ReplicaKeys::find(const std::string& topic,
                                            std::int32_t partition) const {
  const auto partitions = keys_.find(topic);
  if (partitions == keys_.end()) return std::nullopt;
  const auto found = partitions->second.find(partition);
  return found == partitions->second.end() ? std::nullopt : std::optional(found->second);
}

std::vector<ReplicaKey> ReplicaKeys::all() const {
  std::vector<ReplicaKey> keys;
  keys.reserve(next_.value());
  for (const auto& [topic, partitions] : keys_) {
    for (const auto& [index, key] : partitions) keys.push_back(key);
  }
  return keys;
}

}  // namespace logquake::kafka
