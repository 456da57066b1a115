// The tables that Kafka's tools print. scenarios/platform/views.toml has the same lines for the page;
// its test compares them.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace logquake::kafka::tools {

// kafka-topics --describe
inline constexpr std::string_view topic_line =
    "Topic: <Topic>\tTopicId: <TopicId>\tPartitionCount: <Partitions>\tReplicationFactor: "
    "<Replicas>\tConfigs: <Configs>";
inline constexpr std::string_view partition_line =
    "\tTopic: <Topic>\tPartition: <Partition>\tLeader: <Leader>\tReplicas: <Replicas>\tIsr: <Isr>";

/// The line with a value for each name in angle brackets.
std::string filled(std::string_view line,
                   std::initializer_list<std::pair<std::string_view, std::string>> values);

/// Rows under each other: each cell as wide as the widest of its column, at least as `widths` say,
/// and a blank behind it. A width of zero leaves the last column as it is.
std::string in_columns(const std::vector<std::vector<std::string>>& rows,
                       std::vector<std::size_t> widths);

/// The order in which Java's HashMap has names: that of `--describe` without a topic.
std::vector<std::string> in_map_order(std::vector<std::string> names);

}  // namespace logquake::kafka::tools
