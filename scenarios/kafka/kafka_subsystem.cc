#include "scenarios/kafka/kafka_subsystem.h"

#include <vector>

#include "scenarios/common/table_subsystem.h"
#include "scenarios/kafka/checkers/catalog.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/produce_workload.h"

namespace logquake::scenario {
namespace {

class KafkaSubsystem : public TableSubsystem<ClusterPlan, ClusterDraft> {
 public:
  using TableSubsystem::TableSubsystem;

  void add_targets(FaultTargets& targets) const override {
    const Cluster cluster(plan().cluster);
    for (const auto& node : cluster.zookeeper_nodes())
      targets.nodes.push_back({node, "zookeeper", {}});
    for (const auto& node : cluster.broker_nodes()) targets.nodes.push_back({node, "broker", {}});
    for (const auto& node : cluster.controller_nodes())
      targets.nodes.push_back({node, "kraft", {}});
    targets.roles.insert(targets.roles.end(), {"leader-of:", "controller"});
    if (!plan().cluster.release.features.kraft) targets.roles.emplace_back("zk-leader");
  }

  // The transaction of a dead producer stays open until it times out.
  Duration further_settle() const override {
    Duration longest{};
    const auto raise = [&longest](const kafka::Config& settings) {
      if (!settings.contains("transactional.id")) return;
      if (const auto config = kafka::parse_producer_config(settings))
        longest = std::max(longest, config->transaction_timeout);
    };
    for (const auto& each : plan().produce) raise(each.config);
    for (const auto& each : plan().consume) raise(each.workload.producer);
    return longest;
  }
};

}  // namespace

std::unique_ptr<Subsystem> kafka_subsystem(const ClusterDraft& plan, DatabaseUsers& users) {
  return std::make_unique<KafkaSubsystem>(
      plan, users, std::vector{produce_workload_spec(), consume_workload_spec()},
      kafka_checker_table());
}

}  // namespace logquake::scenario
