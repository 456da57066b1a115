// Which offsets `kafka-consumer-groups --reset-offsets` gives a group.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/tools/tool.h"

namespace logquake::kafka::tools {

/// What the reset goes by, one of them: "to-earliest" ...
std::vector<std::string_view> reset_options();

/// The new offsets of the partitions that `--topic` or `--all-topics` mean; nothing is committed
/// yet. What the tool says on the way is printed. Errors: UNKNOWN_TOPIC_OR_PARTITION,
/// INVALID_REQUEST (a value that is no number or time, in the tool's words), OFFSET_NOT_AVAILABLE
/// (nothing is committed that could be shifted, likewise), and those of the calls.
Outcome<std::map<TopicPartition, Offset>> reset_offsets(ToolRun& run, Admin& admin,
                                                        const std::string& group);

}  // namespace logquake::kafka::tools
