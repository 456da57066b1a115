// Hands the steps of a stepped run to the platform's clients.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/common/store_worlds.h"
#include "scenarios/kafka/world/cluster_world.h"
#include "scenarios/platform/steps/administrator_steps.h"
#include "scenarios/platform/steps/client_steps.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class StepDispatch {
 public:
  /// All must outlive it.
  StepDispatch(sim::Simulation& simulation, const KafkaPlan& plan, const ClusterWorld& cluster,
               const StoreWorlds& stores)
      : simulation_(simulation), plan_(plan), cluster_(cluster), stores_(stores) {}

  /// Call it once the clients exist.
  void start_load();
  void add_sharer(const std::shared_ptr<Progress>& member);
  // As in SteppedWorld.
  std::shared_ptr<const StepResult> begin(const ClientCall& step);
  void set_working(bool is_working);

  void healed() { administrator_.heal(); }
  /// Whether a step that needs no workload has written a record or a row.
  bool has_written() const { return administrator_.has_written(); }
  bool has_unused_writer() const;
  /// World::idle() of a run in which some writer was never asked to write: it is then no sign of a
  /// mistake that readers got nothing. Nothing where every writer was asked.
  std::optional<std::vector<Phrase>> idle_writers() const;

 private:
  void leave_to_test(const StepClients& members) const;
  /// Gives the task its offsets, and leaves a step for one partition to the member that has it.
  /// Errors: not_found.
  Status aim(ClientTask& task, StepClients& clients) const;
  /// Leaves `acknowledge` to the members that hold its record. Errors: not_found.
  Status aim_at_holders(ClientTask& task, StepClients& clients) const;
  Loads writers() const;
  Loads loads_of(StepClients::Kind kind) const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  const ClusterWorld& cluster_;
  const StoreWorlds& stores_;
  Loads sharers_;
  AdministratorSteps administrator_{simulation_, plan_};
};

}  // namespace logquake::scenario
