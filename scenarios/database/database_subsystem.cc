#include "scenarios/database/database_subsystem.h"

#include <vector>

#include "scenarios/common/table_subsystem.h"
#include "scenarios/database/checkers/catalog.h"
#include "scenarios/database/workloads/sql_workload.h"

namespace logquake::scenario {
namespace {

class DatabaseSubsystem : public TableSubsystem<DatabasePlan, DatabaseDraft> {
 public:
  using TableSubsystem::TableSubsystem;

  void add_targets(FaultTargets& targets) const override {
    for (const auto& server : plan().cluster.databases)
      targets.nodes.push_back({server.node, "database", {}});
  }

  Duration further_settle() const override { return plan().replica_delay; }
};

}  // namespace

std::unique_ptr<Subsystem> database_subsystem(const DatabaseDraft& plan, DatabaseUsers& users) {
  return std::make_unique<DatabaseSubsystem>(plan, users, std::vector{sql_workload_spec()},
                                             database_checker_table());
}

}  // namespace logquake::scenario
