// The threads by which a server follows another. Source: C-DB-70, 71.
#pragma once

#include <memory>

#include "models/database/execution/log_applier.h"
#include "models/database/replication/relay_reader.h"

namespace logquake::database {

class Replica {
 public:
  /// All must outlive it. Its SQL thread takes a number from `next_connection`.
  Replica(sim::Node& node, Engine& engine, std::uint32_t& next_connection);

  /// Starts and stops the threads as the engine's ReplicationState says. Blocks while an SQL thread
  /// that is to stop applies a group.
  void steer();
  /// States its tables if they have changed; to be called about once per second.
  void sum_if_due();

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool keeps_position_apart = false;
  };
  void apply_for_ever();
  bool is_due(const RelayedGroup& group);
  SqlStatus apply(LogApplier& applier, const RelayedGroup& group);

  sim::Node& node_;
  Engine& engine_;
  ReplicationState& state_;
  std::uint32_t& next_connection_;
  const Mistakes mistakes_;
  sim::Signal changed_;
  std::shared_ptr<RelayReader> reader_;  // shared with its task, which may outlast it
  bool has_applier_ = false;
  bool is_applying_ = false;
  Gtids summed_at_;
  Gtids a_second_ago_;
};

}  // namespace logquake::database
