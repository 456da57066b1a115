// Brings a platform that has just started into the state of one that has run for long.
// See "A settled platform" in docs/faults.md.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/common/store_worlds.h"
#include "scenarios/connect/world/connect_world.h"
#include "scenarios/kafka/world/cluster_world.h"

namespace logquake::scenario {

class WarmUp {
 public:
  /// All arguments must outlive it.
  WarmUp(sim::Simulation& simulation, const KafkaPlan& plan, const ClusterWorld& cluster,
         StoreWorlds& stores, ConnectWorld& connect)
      : simulation_(simulation),
        plan_(plan),
        cluster_(cluster),
        stores_(stores),
        connect_(connect),
        calm_since_(simulation.now()) {}

  /// As World::warm_up().
  std::vector<Pending> advance();

 private:
  /// Has the operator create the coordinators' topics, and commit the groups' first offsets.
  void prepare_clients();

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  const ClusterWorld& cluster_;
  StoreWorlds& stores_;
  ConnectWorld& connect_;
  Instant calm_since_;
  bool has_written_ = false;
  std::shared_ptr<OperatorProgress> operator_;  // null until prepare_clients()
};

}  // namespace logquake::scenario
