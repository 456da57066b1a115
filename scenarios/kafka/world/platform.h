// The Kafka platform of a run, as the machines see it that this kit puts on top.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "harness/scenario/composite_world.h"
#include "harness/scenario/kit.h"
#include "models/broker/group_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/common/progress.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/client_troubles.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/injector.h"
#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

namespace ledger {
class Readers;
class ShareReaders;
}  // namespace ledger

/// The world of the brokers, databases and workers, on which applications run.
class ServersWorld : public CompositeWorld {
 public:
  /// Returns where applications register their consumers, or null if the world keeps no ledger.
  virtual ledger::Readers* readers() const { return nullptr; }
  /// The ledger follows share groups on real brokers too.
  virtual ledger::ShareReaders* share_readers() const { return nullptr; }
  /// In a stepped run, the steps drive this member of a share group. Call it in the nodes' order.
  virtual void add_sharer(const std::shared_ptr<Progress>& /*member*/) const {}
};

class Platform {
 public:
  /// `world` has put brokers and databases on the simulation.
  Platform(sim::Simulation& on, const ServersWorld& world);

  /// Nodes that are added from now on also wait for that world.
  void wait_for(const World& world) { worlds_.push_back(&world); }

  /// Adds a machine whose program begins when topics and tables are there.
  void add_node(const std::string& name, sim::Program program) const;
  /// Adds "GROUP-n", which does a load and then rests.
  std::shared_ptr<Progress> add_client(const std::string& group,
                                       const std::function<void(sim::Node&, Progress&)>& load);
  template <class Listener>
  std::shared_ptr<Listener> listening(std::shared_ptr<Listener> listener) const {
    simulation.trace().subscribe(
        [listener](const sim::TraceEvent& event) { listener->on_fact(event); });
    return listener;
  }

  /// The line and the partition of the group's first consumer lag in the topic.
  std::optional<Pending> lag_of(const std::string& group, const std::string& topic) const;
  /// Only the line; empty without lag.
  std::string behind(const std::string& group, const std::string& topic) const {
    return lag_of(group, topic).value_or(Pending{}).line;
  }
  /// Makes an offset count as the group's.
  void note_offset(const std::string& group, const kafka::TopicPartition& partition,
                   std::int64_t offset);
  /// Why the application on `nodes` never catches up as that group; `pending` is left empty.
  std::optional<DeadEnd> dead_end_of(const std::string& group,
                                     const std::vector<std::string>& nodes,
                                     const std::set<std::string>& gone) const;
  bool has_open_transactions() const { return !view_->transactions().open().empty(); }
  /// Whether brokers, connectors and their loads have nothing left to do.
  bool is_at_rest() const;
  /// Where listeners and applications enter the ledger; null on a world that keeps none.
  ledger::Readers* readers() const { return servers_.readers(); }
  ledger::ShareReaders* share_readers() const { return servers_.share_readers(); }
  void add_sharer(const std::shared_ptr<Progress>& member) const { servers_.add_sharer(member); }
  bool has_had_faults() const { return !simulation.injector().struck().empty(); }

  sim::Simulation& simulation;

 private:
  const ServersWorld& servers_;
  std::vector<const World*> worlds_;  // the servers' first
  std::shared_ptr<const ClusterView> view_;
  std::map<std::pair<std::string, kafka::TopicPartition>, std::int64_t>
      handled_;  // by group and partition
  std::shared_ptr<const ClientTroubles> client_troubles_;
  std::shared_ptr<bool> is_ready_ = std::make_shared<bool>(false);
  std::map<std::string, int> clients_;
};

}  // namespace logquake::scenario
