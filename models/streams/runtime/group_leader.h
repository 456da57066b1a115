// What the thread that leads the group does in a rebalance: it makes the internal topics, and shares
// the tasks out. Source: S-ASG-1 to S-ASG-7, S-STO-2, S-NAM-1.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/client/admin.h"
#include "models/client/consumer.h"
#include "models/streams/runtime/instance.h"
#include "models/streams/runtime/partition_counts.h"
#include "sim/base/describe.h"

namespace logquake::streams {

/// What a thread brings to a rebalance.
struct ThreadSubscription {
  std::string process_id{};
  std::map<TaskId, std::int64_t> offset_sums{};
  bool ends_application = false;
  LOGQUAKE_FIELDS(process_id, offset_sums, ends_application);
};

/// What it is told besides its partitions.
struct ThreadAssignment {
  std::vector<TaskId> standby{};
  std::optional<Duration> join_again_after{};
  std::string error{};
  LOGQUAKE_FIELDS(standby, join_again_after, error);
};

class GroupLeader {
 public:
  using Members = std::vector<kafka::OwnAssignor::Member>;
  using Shares = std::map<std::string, kafka::OwnAssignor::Share>;

  GroupLeader(std::shared_ptr<Instance> instance, kafka::Admin admin)
      : instance_(std::move(instance)), admin_(std::move(admin)) {}

  /// Blocks for the brokers' answers. Where they give none, all keep what they have and ask again.
  Shares assign(const Members& members);

 private:
  /// Errors: timed_out (it may be tried again), invalid_argument (the application ends).
  Result<Shares> try_to_assign(const Members& members);
  Result<PartitionCounts> count();
  Status make_topics(const PartitionCounts& counts);
  Status make_topic(const kafka::NewTopic& topic);
  Result<std::int64_t> changelog_ends(TaskId task);
  std::vector<kafka::TopicPartition> partitions_of(TaskId task,
                                                   const PartitionCounts& counts) const;

  std::shared_ptr<Instance> instance_;
  kafka::Admin admin_;
  std::set<std::string> made_;
};

}  // namespace logquake::streams
