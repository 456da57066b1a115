#include "scenarios/platform/steps/platform_state_view.h"

#include <algorithm>
#include <utility>

#include "models/connect/facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/listening.h"
#include "scenarios/database/ledger/databases.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/committed_offsets.h"
#include "scenarios/kafka/views/quorum_view.h"
#include "scenarios/platform/steps/share_states.h"
#include "scenarios/platform/views/platform_sight.h"
#include "scenarios/platform/views/replica_contents.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class PlatformStateView : public StateView {
 public:
  PlatformStateView(sim::Simulation& simulation, const KafkaPlan& plan,
                    std::set<std::string> internal_topics)
      : plan_(plan),
        internal_topics_(std::move(internal_topics)),
        cluster_(sim::SharedView<ClusterView>().fed_by(simulation.trace())),
        history_(sim::SharedView<CleanHistory>().fed_by(simulation.trace())) {
    for (const auto& server : plan.cluster.databases) {
      if (has_wal(server)) {
        databases_.add_postgres(server.node, server.primary, false);
      } else {
        databases_.add(server.node, false);
      }
    }
  }

  void on_fact(const sim::TraceEvent& event) {
    sight_.on_fact(event);
    kraft_.on_fact(event);
    shares_.on_fact(event);
    databases_.on_fact(event);
    track_zookeeper(event);
    committed_.on_fact(event, *cluster_);
    if (const auto* appended = event.as<kafka::BatchAppended>();
        appended != nullptr && !is_internal(appended->partition))
      contents_.add(*appended);
    // Erring towards a change costs a check; missing one could hide a violation.
    const auto kind = event.kind();
    const bool is_of_database = kind.starts_with("database.") || kind.starts_with("postgres.");
    const bool is_notable = event.type->level >= sim::Level::info;
    are_tables_stale_ |= is_of_database || is_notable;
    if (is_of_database || is_notable || kind.starts_with("broker.") || kind.starts_with("group.") ||
        kind.starts_with("share.") || event.as<connect::StatusWritten>() != nullptr)
      last_change_ = event.id;
  }

  sim::EventId last_change() const override { return last_change_; }

  void update(PlatformState& state) override {
    update_partitions(state);
    const auto controller = cluster_->controller();
    state.controller = controller && cluster_->has_controller() ? broker_node(*controller) : "";
    state.quorum = plan_.cluster.release.features.kraft ? kraft_.members() : zookeeper_;
    state.groups = sight_.groups();
    for (const auto& [group, offsets] : committed_.by_group()) {
      auto& shown = state.groups[group].committed;
      shown.clear();
      for (const auto& [partition, offset] : offsets) shown[to_string(partition)] = offset;
    }
    state.share_groups = shares_.groups();
    state.connectors = sight_.connectors();
    if (std::exchange(are_tables_stale_, false)) update_tables(state);
  }

 private:
  bool is_internal(const kafka::TopicPartition& partition) const {
    return internal_topics_.contains(partition.topic);
  }

  void track_zookeeper(const sim::TraceEvent& event) {
    if (event.type->level < sim::Level::info) return;
    const std::string node(event.node_name);
    if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      zookeeper_[node].role = started->mode == "standalone" ? started->mode : "looking";
    } else if (const auto* serving = event.as<zookeeper::ServingStarted>()) {
      zookeeper_[node] = {serving->mode, serving->epoch};
    } else if (event.as<zookeeper::ServingStopped>() != nullptr) {
      zookeeper_[node].role = "looking";
    } else if (const auto lost = zookeeper_.find(machine_lost(event)); lost != zookeeper_.end()) {
      lost->second.role = "down";
    }
  }

  void update_partitions(PlatformState& state) {
    const auto& known = cluster_->partitions();
    std::erase_if(state.partitions, [&](const auto& each) {
      return !known.contains(*kafka::parse_topic_partition(each.first));
    });
    for (const auto& [name, partition] : known) {
      if (is_internal(name)) continue;
      auto& shown = state.partitions[to_string(name)];
      const auto leader = cluster_->leader_of(name);
      shown.leader = leader ? broker_node(*leader) : "";
      shown.leader_epoch = partition.epoch.value();
      shown.high_watermark = partition.high_watermark.value();
      shown.isr.clear();
      for (const auto broker : partition.isr) shown.isr.push_back(broker_node(broker));
      update_replicas(name, shown);
    }
  }

  void update_replicas(const kafka::TopicPartition& name, PlatformState::Partition& shown) {
    std::map<std::string, PlatformState::Replica> replicas;
    const auto& logs = history_->logs().partitions();
    if (const auto found = logs.find(name); found != logs.end()) {
      for (const auto& [broker, log] : found->second.replicas) {
        const auto node = broker_node(broker);
        contents_.update(name, broker, log, replicas[node] = std::move(shown.replicas[node]));
      }
    }
    for (const auto& node : shown.isr) replicas.try_emplace(node);  // an empty log has no event
    shown.replicas = std::move(replicas);
  }

  void update_tables(PlatformState& state) const {
    state.tables.clear();
    for (const auto& [node, server] : databases_.servers()) {
      for (const auto& table : server.table_names()) {
        const auto contents = server.contents(table);
        if (!contents) continue;
        const auto dot = table.find('.');
        const auto database = server.is_replica()
                                  ? table.substr(0, dot) + "@" + node
                                  : database_key(plan_.cluster, node, table.substr(0, dot));
        auto& rows = state.tables[database + table.substr(dot)];
        for (const auto& [key, image] : contents->rows) {
          auto& row = rows.emplace_back();
          for (const auto& [column, value] : image) row[column] = value;
        }
      }
    }
  }

  const KafkaPlan& plan_;
  std::set<std::string> internal_topics_;
  std::shared_ptr<const ClusterView> cluster_;
  std::shared_ptr<const CleanHistory> history_;
  PlatformSight sight_;
  QuorumView kraft_;
  ShareStates shares_;
  ledger::Databases databases_;
  ReplicaContents contents_;
  std::map<std::string, PlatformState::QuorumMember> zookeeper_;
  CommittedOffsets committed_;
  sim::EventId last_change_{};
  bool are_tables_stale_ = true;
};

}  // namespace

std::shared_ptr<StateView> watch_platform_state(sim::Simulation& simulation, const KafkaPlan& plan,
                                                std::set<std::string> internal_topics) {
  return listening(simulation, std::make_shared<PlatformStateView>(simulation, plan,
                                                                   std::move(internal_topics)));
}

}  // namespace logquake::scenario
