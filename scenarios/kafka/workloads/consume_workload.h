// A member of a consumer group: polls, and commits as its settings say.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "models/protocol/ids.h"
#include "scenarios/common/progress.h"
#include "sim/base/format.h"
#include "sim/node.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// The application has done with a record what it had to do; stated where `processing` takes time.
struct RecordProcessed {
  static constexpr std::string_view kind = "workload.record-processed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string group{};
  std::string partition{};
  kafka::Offset offset{};
  LOGQUAKE_FIELDS(group, partition, offset);
  std::string sentence() const {
    return format("group {} has done with offset {} of {}", group, offset, partition);
  }
};

struct ConsumeWorkload {
  kafka::Config config;  // of the consumer: bootstrap servers, group.id ...
  std::vector<std::string> topics;
  Duration processing{};                 // of what a poll returned, together
  bool commits_after_each_poll = false;  // commit_sync() where auto-commit is off
  /// How long a member stays before it leaves and a new one comes; zero: for ever. Each member of a
  /// group has its own turn, and one in three vanishes without a word.
  Duration stay{};
  /// A thread of its own does the processing, and the consumer polls on meanwhile: what it commits may
  /// not be done yet.
  bool in_background = false;
};

/// Polls until its node dies; counts the records it was given.
sim::Program consume_client(ConsumeWorkload workload, std::shared_ptr<Progress> progress);

}  // namespace logquake::scenario
