// A member of a consumer group: polls, and commits as its settings say.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "models/protocol/ids.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/progress.h"
#include "scenarios/common/workload_spec.h"
#include "sim/base/format.h"
#include "sim/node.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// The application has done with a record what it had to do; stated where `processing` takes time.
struct RecordProcessed {
  static constexpr std::string_view kind = "workload.record-processed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  kafka::TopicPartition partition{};
  kafka::Offset offset{};
  LOGQUAKE_FIELDS(group, partition, offset);
  std::string sentence() const {
    return format("group {} has processed offset {} of {}", group, offset, partition);
  }
};

struct HandlerFailed {
  static constexpr std::string_view kind = "workload.handler-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string group{};
  kafka::TopicPartition partition{};
  kafka::Offset offset{};
  LOGQUAKE_FIELDS(group, partition, offset);
  std::string sentence() const {
    return format("the handler of group {} throws at offset {} of {}", group, offset, partition);
  }
};

/// Polls until its node dies; counts the records it was given.
sim::Program consume_client(ConsumeWorkload workload, std::shared_ptr<Progress> progress);

WorkloadType consume_load();

}  // namespace logquake::scenario
