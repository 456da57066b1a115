#include "scenarios/platform/views/platform_sight.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/connect/facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

SightTable role_table(const ClusterView& cluster) {
  SightTable table{"Roles", {"role", "machine"}};
  if (!cluster.zookeeper_leader().empty())
    table.rows.push_back({{"zk-leader", cluster.zookeeper_leader()}});
  if (const auto controller = cluster.controller())
    table.rows.push_back(
        {{"controller", cluster.has_controller() ? broker_node(*controller) : "none"},
         !cluster.has_controller()});
  return table;
}

SightTable partition_table(const ClusterView& cluster) {
  SightTable table{"Partitions", {"partition", "leader", "isr", "replicas", "end"}};
  const auto unsettled = cluster.unsettled_partitions();
  for (const auto& [name, partition] : cluster.partitions()) {
    std::vector<std::string> isr;
    for (const auto broker : partition.isr) isr.push_back(broker_node(broker));
    const auto leader = cluster.leader_of(name);
    table.rows.push_back(
        {{name, leader ? broker_node(*leader) : "none", joined(isr),
          format("{}", partition.replicas), format("{}", partition.high_watermark.value())},
         unsettled.contains(name)});
  }
  return table;
}

}  // namespace

void PlatformSight::on_fact(const sim::TraceEvent& event) {
  if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    Group& group = groups_[changed->group];
    group = {changed->to, changed->members.size(), std::move(group.committed)};
    if (changed->to == "Dead") groups_.erase(changed->group);
  } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    groups_[commit->group].committed[commit->partition] = commit->offset;
  } else if (event.as<connect::WorkerStarted>() != nullptr) {
    ++workers_started_;
  } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
    connectors_[configured->connector];
  } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
    connectors_.erase(removed->connector);
  } else if (const auto* written = event.as<connect::StatusWritten>()) {
    const auto found = connectors_.find(written->connector);
    if (found == connectors_.end()) return;
    if (!written->task) {
      found->second.state = written->status;
      found->second.worker = written->worker.substr(0, written->worker.find(':'));
    } else if (written->status == "DESTROYED") {
      found->second.tasks.erase(*written->task);
    } else {
      found->second.tasks[*written->task] = written->status;
    }
  }
}

Sight PlatformSight::tables(const ClusterView& cluster) const {
  return {role_table(cluster), partition_table(cluster), group_table(cluster), connector_table()};
}

SightTable PlatformSight::group_table(const ClusterView& cluster) const {
  SightTable table{"Groups", {"group", "state", "members", "coordinator", "lag"}};
  for (const auto& [name, group] : groups_) {
    std::string coordinator = "none";
    for (const auto& [partition, state] : cluster.partitions()) {
      const auto leader =
          cluster.coordinates(partition, name) ? cluster.leader_of(partition) : std::nullopt;
      if (leader) coordinator = broker_node(*leader);
    }
    std::int64_t lag = 0;
    for (const auto& [partition, offset] : group.committed) {
      if (const auto found = cluster.partitions().find(partition);
          found != cluster.partitions().end())
        lag += std::max<std::int64_t>(
            0, found->second.high_watermark.value() - std::max<std::int64_t>(0, offset.value()));
    }
    table.rows.push_back({{name, group.state, format("{}", group.members), coordinator,
                           group.committed.empty() ? "-" : format("{}", lag)},
                          group.state.ends_with("Rebalance")});
  }
  return table;
}

SightTable PlatformSight::connector_table() const {
  SightTable table{"Connectors", {"connector", "state", "worker", "running", "failed"}};
  for (const auto& [name, connector] : connectors_) {
    std::map<std::string, int> tasks;
    for (const auto& [task, state] : connector.tasks) ++tasks[state];
    table.rows.push_back({{name, connector.state, connector.worker, format("{}", tasks["RUNNING"]),
                           format("{}", tasks["FAILED"])},
                          connector.state == "FAILED" || tasks["FAILED"] > 0});
  }
  return table;
}

}  // namespace logquake::scenario
