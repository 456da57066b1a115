// Where the simulated consumers of each group are, so that the run knows what to wait for.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "sim/trace/fact.h"

namespace logquake::scenario::real {

class GroupProgress {
 public:
  struct Partition {
    std::int64_t position = 0;
    std::string reader;  // the node that has `position`; empty after it crashed or gave it up
  };

  void on_fact(const sim::TraceEvent& event);
  /// An empty one for a partition that the group has never read.
  const Partition& of(const std::string& group, const kafka::TopicPartition& partition) const;

 private:
  std::map<std::pair<std::string, kafka::TopicPartition>, Partition> partitions_;
  Partition unread_;
};

}  // namespace logquake::scenario::real
