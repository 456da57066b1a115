// The JSON files that kafka-reassign-partitions and kafka-delete-records read and print.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"

namespace logquake::kafka::tools {

/// {"topic": "orders", "partition": 0, "offset": 3} or with "replicas": [1, 2].
struct ListedPartition {
  TopicPartition partition{};
  std::optional<std::int64_t> offset{};
  std::vector<BrokerId> replicas{};
};

/// The elements of the file's "partitions"; nothing where it is not such a file.
std::optional<std::vector<ListedPartition>> partitions_in(std::string_view json);

/// The same with their replicas, as kafka-reassign-partitions prints them.
std::string assignment_json(const std::vector<ListedPartition>& partitions);

}  // namespace logquake::kafka::tools
