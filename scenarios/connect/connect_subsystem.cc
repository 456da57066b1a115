#include "scenarios/connect/connect_subsystem.h"

#include <string>
#include <vector>

#include "models/connect/registry/schema_registry.h"
#include "scenarios/common/table_subsystem.h"
#include "scenarios/connect/checkers/catalog.h"
#include "scenarios/connect/workloads/command_workload.h"

namespace logquake::scenario {
namespace {

class ConnectSubsystem : public TableSubsystem<ConnectPlan, ConnectDraft> {
 public:
  using TableSubsystem::TableSubsystem;

  void add_targets(FaultTargets& targets) const override {
    for (const auto& node : Cluster(plan().cluster).connect_nodes())
      targets.nodes.push_back({node, "connect", {}});
    if (plan().cluster.has_schema_registry)
      targets.nodes.push_back({std::string(connect::registry_node), "registry", {"disk"}});
    targets.roles.insert(targets.roles.end(), {"connect-leader", "connect-follower", "worker-of:"});
  }

  Duration further_settle() const override {
    return plan().topic_discovery + plan().capture_delay + plan().lost_worker_delay;
  }
};

}  // namespace

std::unique_ptr<Subsystem> connect_subsystem(const ConnectDraft& plan, DatabaseUsers& users) {
  return std::make_unique<ConnectSubsystem>(plan, users, std::vector{command_workload_spec()},
                                            connect_checker_table());
}

}  // namespace logquake::scenario
