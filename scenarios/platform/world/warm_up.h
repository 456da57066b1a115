// Brings a platform that has just started into the state of one that has run for long.
// See "A settled platform" in docs/faults.md.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/common/operator_plan.h"
#include "scenarios/common/store_worlds.h"

namespace logquake::scenario {

class WarmUp {
 public:
  /// The state of brokers and connectors. Models report it, and real servers are asked for it.
  struct Servers {
    std::function<std::vector<Pending>()> pending;
    /// Whether a source connector needs a change in order to store its first offset.
    std::function<bool()> need_write;
    std::function<bool(const std::string& topic)> have_topic;
  };

  /// The first three arguments must outlive it.
  WarmUp(sim::Simulation& simulation, const KafkaPlan& plan, StoreWorlds& stores, Servers servers)
      : simulation_(simulation),
        plan_(plan),
        stores_(stores),
        servers_(std::move(servers)),
        calm_since_(simulation.now()) {}

  /// Works as World::warm_up().
  std::vector<Pending> advance();

 private:
  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  StoreWorlds& stores_;
  Servers servers_;
  Instant calm_since_;
  bool has_written_ = false;
  std::shared_ptr<OperatorProgress> operator_;  // null until the connectors have settled
};

}  // namespace logquake::scenario
