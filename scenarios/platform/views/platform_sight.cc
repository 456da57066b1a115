#include "scenarios/platform/views/platform_sight.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "models/database/facts.h"
#include "models/database/replication_facts.h"
#include "models/kraft/facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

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
        {{to_string(name), leader ? broker_node(*leader) : "none", joined(isr),
          format("{}", partition.replicas), format("{}", partition.high_watermark.value())},
         unsettled.contains(name)});
  }
  return table;
}

bool holds_user_records(const kafka::TopicPartition& partition) {
  const auto topic = partition.topic;
  return !topic.starts_with("__") && topic != "connect-configs" && topic != "connect-offsets" &&
         topic != "connect-status";
}

std::string registration_znode(kafka::BrokerId broker) { return format("/brokers/ids/{}", broker); }

}  // namespace

void PlatformSight::track_health(const sim::TraceEvent& event) {
  const auto node = [&event] { return std::string(event.node_name); };
  if (const auto* started = event.as<sim::NodeStarted>()) {
    if (problems_.contains(started->node) || started->node.starts_with("zookeeper-"))
      problems_[started->node] = "starting";
  } else if (event.as<kafka::BrokerStarted>() || event.as<zookeeper::ServerStarted>() ||
             event.as<connect::WorkerStarted>() || event.as<connect::GroupJoined>() ||
             event.as<database::ServerStarted>() || event.as<database::GroupApplied>()) {
    problems_[node()].clear();
  } else if (const auto* serving = event.as<zookeeper::ServingStarted>()) {
    problems_[node()] = serving->mode == "read-only" ? "no quorum" : "";
  } else if (event.as<zookeeper::ServingStopped>()) {
    problems_[node()] = "no quorum";
  } else if (event.as<connect::CoordinatorLost>()) {
    problems_[node()] = "no coordinator";
  } else if (const auto* failed = event.as<database::ReplicaFailed>()) {
    if (failed->stops) problems_[node()] = "replication failed";
  } else if (event.as<zookeeper::ClientConnected>()) {
    zookeeper_clients_.insert(node());
  } else if (event.as<zookeeper::ClientDisconnected>() || event.as<zookeeper::ClientExpired>()) {
    zookeeper_clients_.erase(node());
  } else if (const auto* registered = event.as<kafka::BrokerRegistered>()) {
    registrations_[registration_znode(registered->broker)] = registered->epoch.value();
  } else if (const auto* state = event.as<kafka::kraft::BrokerStateChanged>()) {
    // Under KRaft an unfenced broker is registered and has its session.
    if (state->to == "unfenced") {
      registrations_[registration_znode(state->broker)] = state->epoch.value();
      zookeeper_clients_.insert(broker_node(state->broker));
    } else if (state->to != "shutting down") {
      registrations_.erase(registration_znode(state->broker));
    }
  } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
    // A lagging ZooKeeper server may report the deletion of an earlier registration.
    const auto found = registrations_.find(deleted->path);
    if (found != registrations_.end() && found->second < deleted->zxid.value())
      registrations_.erase(found);
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    replicas_[elected->partition] = elected->replicas;
  } else if (const auto* assigned = event.as<kafka::ReplicasAssigned>()) {
    replicas_[assigned->partition] = assigned->replicas;
  }
}

void PlatformSight::track_totals(const sim::TraceEvent& event) {
  if (const auto* batch = event.as<kafka::BatchAppended>()) {
    if (batch->as_leader && holds_user_records(batch->partition))
      produced_ += batch->last_offset.value() - batch->base_offset.value() + 1;
  } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
    if (delivered->group.empty() || !holds_user_records(delivered->partition)) return;
    simulated_groups_.insert(delivered->group);
    ++consumed_;
  } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    // The trace shows only the commits of a real consumer, not its reads.
    if (simulated_groups_.contains(commit->group) || !holds_user_records(commit->partition)) return;
    const auto before =
        std::max(kafka::Offset{0}, groups_[commit->group].committed[commit->partition]);
    // Clients may commit any number: the bound keeps the total from overflowing.
    if (commit->offset > before)
      consumed_ += std::min(commit->offset.value() - before.value(), produced_);
  } else if (const auto* transaction = event.as<database::TransactionCommitted>()) {
    rows_written_ += transaction->rows;
  }
}

void PlatformSight::on_fact(const sim::TraceEvent& event) {
  track_health(event);
  track_totals(event);  // needs the previous committed offset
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
  return {role_table(cluster), partition_table(cluster), group_table(cluster),
          connector_table(),   totals_table(),           health_table(cluster)};
}

std::map<std::string, PlatformState::Group> PlatformSight::groups() const {
  std::map<std::string, PlatformState::Group> groups;
  for (const auto& [name, group] : groups_)
    groups[name] = {group.state, static_cast<std::int64_t>(group.members)};
  return groups;
}

std::map<std::string, PlatformState::Connector> PlatformSight::connectors() const {
  std::map<std::string, PlatformState::Connector> connectors;
  for (const auto& [name, connector] : connectors_) {
    auto& status = connectors[name] = {connector.state};
    for (const auto& [task, state] : connector.tasks) status.tasks.push_back(state);
  }
  return connectors;
}

SightTable PlatformSight::health_table(const ClusterView& cluster) const {
  std::map<kafka::BrokerId, int> out_of_sync;
  for (const auto& [name, partition] : cluster.partitions()) {
    if (!replicas_.contains(name)) continue;
    for (const auto broker : replicas_.at(name)) {
      if (std::ranges::count(partition.isr, broker) == 0) ++out_of_sync[broker];
    }
  }
  auto problems = problems_;
  for (const auto broker : cluster.serving()) {
    const auto node = broker_node(broker);
    if (!registrations_.contains(registration_znode(broker))) {
      problems[node] = "not in the cluster";
    } else if (!zookeeper_clients_.contains(node)) {
      problems[node] = "no ZooKeeper session";
    } else if (const auto count = out_of_sync[broker]; count > 0) {
      problems[node] = format("out of {} ISR{}", count, count == 1 ? "" : "s");
    }
  }
  SightTable table{std::string(unhealthy_nodes_title), {"node", "health"}};
  for (const auto& [node, problem] : problems) {
    if (!problem.empty()) table.rows.push_back({{node, problem}, true});
  }
  return table;
}

SightTable PlatformSight::totals_table() const {
  SightTable table{"Totals", {"counter", "total"}};
  table.rows.push_back({{"records produced", format("{}", produced_)}});
  table.rows.push_back({{"records consumed", format("{}", consumed_)}});
  table.rows.push_back({{"rows written", format("{}", rows_written_)}});
  return table;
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
