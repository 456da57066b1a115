// The topics in a broker's metadata, as its group coordinator sees them.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "models/protocol/ids.h"

namespace logquake::kafka {

struct GroupTopic {
  Uuid id;
  std::int32_t partitions = 0;
};
using GroupTopics = std::map<std::string, GroupTopic>;

/// Nothing if the topic has been deleted.
inline std::optional<std::string> topic_name_in(const GroupTopics& topics, const Uuid& id) {
  for (const auto& [name, topic] : topics) {
    if (topic.id == id) return name;
  }
  return std::nullopt;
}

}  // namespace logquake::kafka
