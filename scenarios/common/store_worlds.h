// The worlds of all data stores of one run, beside modelled or real brokers.
#pragma once

#include <algorithm>
#include <iterator>
#include <memory>
#include <vector>

#include "harness/scenario/composite_world.h"
#include "scenarios/common/store_world.h"

namespace logquake::scenario {

class StoreWorlds : public CompositeWorld {
 public:
  StoreWorlds(sim::Simulation& simulation, const KafkaPlan& plan,
              const std::vector<StoreWorldFactory>& factories) {
    for (const auto make : factories) add(*stores_.emplace_back(make(simulation, plan)));
  }

  void prepare(ClusterSettings& settings, OperatorProgress& progress) {
    for (const auto& store : stores_) store->prepare(settings, progress);
  }
  bool delays_connectors() const {
    return std::ranges::any_of(stores_, &StoreWorld::delays_connectors);
  }
  void write_first_round() {
    for (const auto& store : stores_) store->write_first_round();
  }
  Loads clients() const {
    Loads all;
    for (const auto& store : stores_) std::ranges::move(store->clients(), std::back_inserter(all));
    return all;
  }
  std::vector<DeadEnd> dead_ends_of(const std::vector<Pending>& dependent) const {
    std::vector<DeadEnd> all;
    for (const auto& store : stores_)
      std::ranges::move(store->dead_ends_of(dependent), std::back_inserter(all));
    return all;
  }

 private:
  std::vector<std::unique_ptr<StoreWorld>> stores_;
};

}  // namespace logquake::scenario
