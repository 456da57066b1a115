// A Subsystem whose workloads and checkers are given as tables.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/subsystem.h"
#include "scenarios/common/checker_table.h"
#include "scenarios/common/workload_spec.h"

namespace logquake::scenario {

template <class Plan, class Draft>
class TableSubsystem : public Subsystem {
 public:
  TableSubsystem(const Draft& plan, DatabaseUsers& users,
                 std::vector<WorkloadSpec<Plan, const Draft>> workloads,
                 CheckerTable<Plan, Draft> checkers)
      : plan_(plan), users_(users), workloads_(std::move(workloads)), checkers_(checkers) {}

  bool add_workload(const std::string& type, TableReader& parameters) override {
    for (const auto& workload : workloads_) {
      if (workload.name != type) continue;
      workload.read(parameters, plan_, users_);
      if (workload.needs_cluster && plan_.cluster.brokers == 0)
        parameters.fail("type", "this workload needs a [cluster]");
      return true;
    }
    return false;
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    made = checkers_.read(name, parameters, plan_);
    return made.has_value();
  }

  std::vector<CheckerFactory> checkers() const override {
    std::vector<CheckerFactory> factories;
    checkers_.add_defaults(plan_, factories);
    return factories;
  }

 protected:
  Plan plan() const { return plan_; }

 private:
  Draft plan_;
  DatabaseUsers& users_;
  std::vector<WorkloadSpec<Plan, const Draft>> workloads_;
  CheckerTable<Plan, Draft> checkers_;
};

}  // namespace logquake::scenario
