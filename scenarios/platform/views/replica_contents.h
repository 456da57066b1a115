// The records in each replica's log, for PlatformState.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "harness/scenario/platform_state.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/replica_logs.h"

namespace logquake::scenario {

class ReplicaContents {
 public:
  /// Keeps the batch's records.
  void add(const kafka::BatchAppended& appended);
  /// `state` is what the last call for this replica has left. While a log only grows, the cost is
  /// that of its new batches.
  void update(const kafka::TopicPartition& partition, kafka::BrokerId broker, const ReplicaLog& log,
              PlatformState::Replica& state);

 private:
  struct Copied {
    std::size_t batches = 0;
    sim::EventId first{};  // the events that appended them
    sim::EventId last{};
    /// The positions in the log of each producer's open transaction.
    std::map<kafka::ProducerId, std::vector<std::size_t>> open{};
  };
  struct Batch {
    std::vector<PlatformState::LogRecord> records;
    std::optional<kafka::ProducerId> transaction;
  };
  /// By partition, base offset and digest: followers store the same bytes as their leader.
  std::map<std::tuple<kafka::TopicPartition, kafka::Offset, std::uint32_t>, Batch> batches_;
  std::map<std::pair<kafka::TopicPartition, kafka::BrokerId>, Copied> copied_;
};

}  // namespace logquake::scenario
