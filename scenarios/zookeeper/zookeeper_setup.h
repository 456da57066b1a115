// What a scenario file says about a ZooKeeper ensemble and its clients.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/zookeeper/checkers/zookeeper_checkers.h"
#include "scenarios/zookeeper/plan/zookeeper_plan.h"
#include "scenarios/zookeeper/workloads/zookeeper_workloads.h"

namespace logquake::scenario {

class ZookeeperSetup : public Setup {
 public:
  explicit ZookeeperSetup(TableReader& root);
  void add_workload(const std::string& type, TableReader& parameters) override;
  std::optional<CheckerFactory> checker(const std::string& name, TableReader& parameters) override;
  std::vector<CheckerFactory> checkers() const override;
  FaultTargets targets() const override;
  void add_monitors(sim::Simulation& simulation, Monitors& monitors) const override;
  std::vector<Door> doors() const override;
  std::unique_ptr<World> build(sim::Simulation& simulation) const override;

  static std::vector<Choice> keys();
  static std::vector<Choice> workload_types() { return zookeeper_workloads(); }
  static std::vector<Shrinkable> shrinkable();
  static std::vector<Choice> checker_names() { return zookeeper_checkers(); }

 private:
  ZookeeperPlan plan_;
};

}  // namespace logquake::scenario
