// Compares a broker's files with the state of its replicas.
#pragma once

#include <map>
#include <string>

#include "models/broker/storage_facts.h"
#include "scenarios/kafka/checkers/tracked_replica.h"
#include "sim/disk/disk.h"

namespace logquake::kafka::checks {

/// The checkpoints and clean shutdown markers of all log directories: their texts by path.
using CheckpointTexts = std::map<std::string, std::string>;
CheckpointTexts read_checkpoints(const sim::Disk& disk);

struct ReplicaFiles {
  TrackedReplica& replica;
  const sim::Disk& disk;
  Findings& findings;

  /// Also reads the replica's leader epochs.
  void check_load(const LogLoaded& fact, const CheckpointTexts& at_start) const;
  /// Call it before `replica.end` includes a batch of that epoch. Also updates the replica's epochs.
  void check_epoch(EpochStart begun) const;
  void check_segments() const;
  void check_topic_id(const Uuid& id) const;
  void check_deleted() const;
  void check_shutdown(const CheckpointTexts& texts) const;
};

}  // namespace logquake::kafka::checks
