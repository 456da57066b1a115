// The steps of replication that only checkers see.
#pragma once

#include <span>
#include <string>

#include "models/protocol/fetch.h"
#include "models/protocol/ids.h"
#include "sim/trace/step.h"

namespace logquake::kafka {

class Partition;

/// A broker has accepted a log as its replica of a partition.
struct PartitionHosted : sim::CheckedStep {
  static constexpr std::string_view kind = "step.partition-hosted";
  const Partition& partition;  // lives as long as the process
  bool stores_topic_id = false;
  Duration lag_time_max{};
};

/// A leader decides to ask for another ISR.
struct IsrProposed : sim::CheckedStep {
  static constexpr std::string_view kind = "step.isr-proposed";
  const TopicPartition& partition;
  std::span<const BrokerId> isr;
  std::span<const BrokerId> live;  // in the leader's metadata
};

/// A broker begins to handle a follower's Fetch that names partitions.
struct ReplicaFetchTaken : sim::CheckedStep {
  static constexpr std::string_view kind = "step.replica-fetch-taken";
  const FetchRequest& request;
};

/// Any Fetch whose request or response names partitions.
struct FetchHandled : sim::CheckedStep {
  static constexpr std::string_view kind = "step.fetch-handled";
  const FetchRequest& request;
  const FetchResponse& response;
  sim::EventId taken;  // the latest event when its handling began
  Instant taken_at{};  // on the broker's clock; only after a ReplicaFetchTaken
};

}  // namespace logquake::kafka
