// The part of a server system, whose workloads and checkers are given as tables.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/common/checker_table.h"
#include "scenarios/common/system.h"
#include "scenarios/common/workload_spec.h"

namespace logquake::scenario {

class ServerPart : public Part {
 public:
  ServerPart(SharedSetup& setup, std::vector<WorkloadType> workloads, CheckerTable checkers)
      : plan_(setup.plan),
        users_(setup.users),
        workloads_(std::move(workloads)),
        checkers_(checkers) {}

  Stage stage() const override { return Stage::servers; }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    for (const auto& workload : workloads_) {
      if (workload.name != type) continue;
      workload.read(parameters, plan_, users_);
      if (workload.needs_cluster && plan_.cluster.brokers == 0)
        parameters.fail("type", Phrase("this workload needs a [cluster]"));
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
    return with_internal_marked(std::move(factories));
  }

 protected:
  // Reports list the invariants of the user's data before those of the servers' internals.
  static std::vector<CheckerFactory> with_internal_marked(std::vector<CheckerFactory> factories) {
    const std::set<std::string_view> end_to_end{"acked-records-survive",
                                                "changes-are-captured",
                                                "committed-transactions-survive",
                                                "history",
                                                "no-silent-drop",
                                                "order-per-key",
                                                "replicas-follow",
                                                "rows-converge",
                                                "postgres-commits-survive",
                                                "table-is-mirrored",
                                                "table-is-the-fold",
                                                "transactions-are-atomic"};
    // These also report harm that a setting allows, such as replicas that differ after a power loss.
    const std::set<std::string_view> with_harm{"commits-follow-processing",
                                               "commits-survive",
                                               "epochs-match",
                                               "failures-are-explained",
                                               "group-offsets-are-kept",
                                               "postgres-errors-abort",
                                               "postgres-sequences-advance",
                                               "postgres-stays-available",
                                               "postgres-tables-equal-wal",
                                               "promises-hold-when-made",
                                               "replaced-members-stay-gone",
                                               "replicas-agree",
                                               "roles-never-go-back",
                                               "sequences-go-on",
                                               "sources-write-once",
                                               "tables-equal-their-log",
                                               "writes-survive-zones"};
    for (auto& each : factories) {
      each.is_internal = !end_to_end.contains(each.name);
      each.checks_only_models = each.is_internal && !with_harm.contains(each.name);
    }
    return factories;
  }

  const KafkaPlan& plan() const { return plan_; }

 private:
  KafkaPlan& plan_;
  DatabaseUsers& users_;
  std::vector<WorkloadType> workloads_;
  CheckerTable checkers_;
};

}  // namespace logquake::scenario
