// The name of a share partition, and the partition of __share_group_state that has its state.
// Source: K-SHR-9.
#pragma once

#include <optional>
#include <string>

#include "models/broker/metadata/metadata_image.h"
#include "models/groups/server_assignors.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/uuid_text.h"
#include "sim/base/format.h"

namespace logquake::kafka {

struct ShareKey {
  std::string group;
  TopicIdPartition id;
  auto operator<=>(const ShareKey&) const = default;

  std::string text() const { return format("{}:{}:{}", group, base64_of(id.topic), id.partition); }
  /// Returns nothing while the broker does not know the state topic.
  std::optional<TopicPartition> home_in(const MetadataImage& metadata) const {
    std::string name(share_state_topic);
    const auto* topic = metadata.topic(name);
    if (topic == nullptr) return std::nullopt;
    const auto count = static_cast<std::int32_t>(topic->partitions.size());
    return TopicPartition{std::move(name), partition_of_group(text(), count)};
  }
};

/// Errors: UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION.
inline Outcome<TopicPartition> name_in(const MetadataImage& metadata, const TopicIdPartition& id) {
  for (const auto& [name, topic] : metadata.topics()) {
    if (topic.id != id.topic) continue;
    if (!topic.partitions.contains(id.partition))
      return Error{ErrorCode::unknown_topic_or_partition};
    return TopicPartition{name, id.partition};
  }
  return Error{ErrorCode::unknown_topic_id};
}

}  // namespace logquake::kafka
