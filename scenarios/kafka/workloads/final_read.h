// When all has healed, a fresh consumer reads every partition from its beginning to its end.
// Source: K-ANO-23.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "models/client/config.h"
#include "models/protocol/ids.h"
#include "scenarios/common/progress.h"
#include "sim/base/format.h"
#include "sim/node.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// Its machine, and its client id.
inline constexpr std::string_view final_reader = "final-reader";

/// The final reader has had all that the partition holds.
struct PartitionRead {
  static constexpr std::string_view kind = "workload.partition-read";
  static constexpr sim::Level level = sim::Level::debug;
  kafka::TopicPartition partition{};
  kafka::Offset end{};
  LOGQUAKE_FIELDS(partition, end);
  std::string sentence() const {
    return format("a fresh consumer has read {} up to its end offset {}", partition, end);
  }
};

struct FinalRead {
  std::string bootstrap_servers;
  std::function<bool()> may_begin;
  /// What is to be read, and how far each is committed: a leader that says less is one no more.
  std::function<std::map<kafka::TopicPartition, kafka::Offset>()> partitions;
};

/// Tries until it has read everything; `progress` is finished then.
sim::Program final_read_client(FinalRead read, std::shared_ptr<Progress> progress);

}  // namespace logquake::scenario
