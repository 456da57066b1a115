// Restarts real brokers and controllers with another release, and raises their feature levels.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "scenarios/platform/workloads/cluster_operator.h"
#include "scenarios/real_kafka/plan/real_plan.h"
#include "scenarios/real_kafka/world/real_servers.h"

namespace logquake::scenario::real {

/// Registers its actions with the injector. Unlike other operations, they go on after healing.
class Upgrades {
 public:
  Upgrades(sim::Simulation& simulation, const RealPlan& real, const KafkaPlan& plan,
           std::shared_ptr<RealServers> servers, OperatedBrokers brokers);
  Upgrades(const Upgrades&) = delete;
  Upgrades& operator=(const Upgrades&) = delete;

  /// Begins the upgrade that `cluster.upgrade_to` asks for, if it is set.
  void start_load();

  /// Says what an unfinished upgrade waits for. It is empty if none is running.
  Phrase waiting() const;
  /// Says why the cluster has refused an upgrade. It is empty if it has not.
  const Phrase& failure() const { return failure_; }
  /// The restarts and feature updates that began only after the faults had healed.
  int late_steps() const { return late_steps_; }

 private:
  void begin(std::string_view action, std::string argument, std::function<Status()> work);
  Status change_all(const std::string& release);
  Status change(const std::string& node, const std::string& release);
  Status raise(const std::string& release);
  void note_step(std::string_view action, const std::string& argument);

  sim::Simulation& simulation_;
  const RealPlan& real_;
  const KafkaPlan& plan_;
  std::shared_ptr<RealServers> servers_;
  OperatedBrokers brokers_;
  ClusterOperator* operator_ = nullptr;  // of the running action
  int begun_ = 0;
  int finished_ = 0;
  int late_steps_ = 0;
  Phrase failure_;
};

}  // namespace logquake::scenario::real
