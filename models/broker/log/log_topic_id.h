// The contents of partition.metadata. Source: K-LOG-20, K-REC-8.
#pragma once

#include <string_view>

#include "models/protocol/ids.h"

namespace logquake::kafka {

/// Kafka syncs this file, and the model saves that time. So a text that a power loss has cut off or
/// filled with zeroes names no topic.
bool names_another_topic(std::string_view stored, const Uuid& topic_id);

}  // namespace logquake::kafka
