// DescribeLogDirs: the size of each log on a broker.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct DescribeLogDirsPartition {
  std::int32_t partition_index = 0;
  std::int64_t partition_size = 0;
  std::int64_t offset_lag = 0;
  bool is_future_key = false;
  bool operator==(const DescribeLogDirsPartition&) const = default;
  LOGQUAKE_FIELDS(partition_index, partition_size, offset_lag, is_future_key);
};

struct DescribeLogDirsTopic {
  std::string name{};
  std::vector<DescribeLogDirsPartition> partitions{};
  bool operator==(const DescribeLogDirsTopic&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct DescribeLogDirsResult {
  ErrorCode error_code{};
  std::string log_dir{};
  std::vector<DescribeLogDirsTopic> topics{};
  std::int64_t total_bytes = -1;
  std::int64_t usable_bytes = -1;
  bool is_cordoned = false;
  bool operator==(const DescribeLogDirsResult&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    io("log_dir", log_dir);
    io("topics", topics);
    ignorable_since(io, 4, "total_bytes", total_bytes);
    ignorable_since(io, 4, "usable_bytes", usable_bytes);
    ignorable_since(io, 5, "is_cordoned", is_cordoned);
  }
};

struct DescribeLogDirsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::vector<DescribeLogDirsResult> results{};
  bool operator==(const DescribeLogDirsResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("throttle_time_ms", throttle_time_ms);
    ignorable_since(io, 3, "error_code", error_code);
    io("results", results);
  }
};

struct DescribableLogDirTopic {
  std::string topic{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const DescribableLogDirTopic&) const = default;
  LOGQUAKE_FIELDS(topic, partitions);
};

struct DescribeLogDirsRequest {
  static constexpr ApiKey api_key = ApiKey::describe_log_dirs;
  using Response = DescribeLogDirsResponse;
  std::optional<std::vector<DescribableLogDirTopic>> topics{};
  bool operator==(const DescribeLogDirsRequest&) const = default;
  LOGQUAKE_FIELDS(topics);
};

}  // namespace logquake::kafka
