// The world of a server system beside Kafka, such as a database.
#pragma once

#include <memory>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

class StoreWorld : public World {
 public:
  /// Called once, before Cluster places the servers with `settings` and the operator starts.
  virtual void prepare(ClusterSettings& settings, OperatorProgress& progress) = 0;
  /// Whether the operator waits for is_ready() before posting connectors, as for replicas.
  virtual bool delays_connectors() const = 0;
  virtual Loads clients() const { return {}; }
  /// Lets the clients write their first round before start_load(). Called at most once.
  virtual void write_first_round() {}
  /// Of `dependent`, the connectors' pending work, and of its own: what waits for a server that
  /// never recovers.
  virtual std::vector<DeadEnd> dead_ends_of(const std::vector<Pending>& /*dependent*/) const {
    return {};
  }
};

using StoreWorldFactory = std::unique_ptr<StoreWorld> (*)(sim::Simulation&, const KafkaPlan&);

template <class Store>
std::unique_ptr<StoreWorld> make_store_world(sim::Simulation& simulation, const KafkaPlan& plan) {
  return std::make_unique<Store>(simulation, plan);
}

}  // namespace logquake::scenario
