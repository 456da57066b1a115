// One change of a partition under KRaft: its ISR, eligible leader replicas, reassignment and leader.
// Pure. Source: K-KR-37, K-KR-48, K-REP-61 to 63.
#pragma once

#include <optional>

#include "models/broker/kraft/metadata_state.h"

namespace logquake::kafka::kraft {

struct PartitionChange {
  const MetadataState& state;  // tells which brokers are active
  const PartitionRecord& before;
  bool has_elr = false;
  std::size_t min_isr = 1;
  bool allows_unclean = false;
  bool ends_moves_early = false;  // injected bug

  // What is asked for.
  Replicas isr = before.isr;
  ReplicaAssignment assignment = before.assignment();
  BrokerId unclean_broker = no_broker;  // it has registered after an unclean shutdown
  bool elects_preferred = false;

  /// Nothing if all stays as it is.
  std::optional<PartitionRecord> result() const;
};

}  // namespace logquake::kafka::kraft
