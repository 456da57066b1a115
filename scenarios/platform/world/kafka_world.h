// The platform of one run, with its operator and its workloads.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/common/progress.h"
#include "scenarios/connect/views/captured_changes.h"
#include "scenarios/connect/views/copy_work.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/connect/views/sink_pace.h"
#include "scenarios/connect/views/worker_shares.h"
#include "scenarios/connect/world/misled_workers.h"
#include "scenarios/database/views/replica_lag.h"
#include "scenarios/database/views/vanished_clients.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/inherited_shares.h"
#include "scenarios/kafka/views/stuck_followers.h"
#include "scenarios/kafka/world/ailing_brokers.h"
#include "scenarios/platform/kafka_workloads.h"
#include "scenarios/platform/plan/kafka_plan.h"
#include "scenarios/platform/views/platform_sight.h"
#include "scenarios/platform/workloads/operator.h"
#include "scenarios/platform/world/dead_ends.h"

namespace logquake::scenario {

/// The names of the consumers' nodes, group after group: "consumer-1" ...
std::vector<std::string> consumer_nodes(const KafkaPlan& plan);

namespace ledger {
class Ledger;
}

class KafkaWorld : public World {
 public:
  KafkaWorld(sim::Simulation& simulation, const KafkaPlan& plan);

  bool is_ready() const override;
  std::string preparing() const override { return operator_->task; }
  void start_load() override;
  bool load_done() const override;
  void stop_load() override;
  std::set<std::string> expendable(sim::Random& random) const override;
  void healed(const std::set<std::string>& gone) override;
  std::vector<Hopeless> hopeless() const override;
  std::vector<std::string> idle() const override;
  bool has_load() const override;
  std::vector<Pending> pending() const override;
  bool is_settled() const override;
  std::map<std::string, std::int64_t> counts() const override;
  std::vector<report::Flow> flows(bool has_settled) const override;
  /// For kits that put more readers on the platform.
  ledger::Ledger& ledger() const { return *ledger_; }
  Sight sight() const override { return sight_->tables(*view_); }

 private:
  using Clients = std::vector<std::shared_ptr<Progress>>;
  struct Load {
    WorkloadType type;
    Clients clients;  // as far as they have been started
  };

  void add_roles();
  void add_final_reader();
  /// Whether a fresh consumer can learn where every partition ends.
  bool can_be_read() const;
  const Clients& clients(std::string_view type) const;
  /// Whether all that the load needs is there.
  bool is_complete() const;
  /// What never gets ready, by the settings alone.
  std::optional<Hopeless> never_ready() const;
  /// Whether a connector has yet to begin, or rows that no promise compares are still on their way.
  bool is_copying() const;
  std::vector<Hopeless> endless_rebalances() const;
  std::vector<Hopeless> rows_of_busy_sinks() const;
  void pending_rows(std::vector<Pending>& pending) const;
  std::string why_producers_wait() const;
  std::vector<GroupBehind> groups_behind(std::size_t most = SIZE_MAX) const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  std::shared_ptr<ClusterView> view_;
  std::vector<std::shared_ptr<const RowTracker>> rows_;
  std::shared_ptr<const CleanHistory> history_;
  std::shared_ptr<const Obstacles> obstacles_;
  std::shared_ptr<const VanishedClients> vanished_clients_;
  std::shared_ptr<const StuckFollowers> stuck_followers_;
  std::shared_ptr<const InheritedShares> inherited_shares_;
  std::shared_ptr<const AilingBrokers> ailing_brokers_;
  std::shared_ptr<ledger::Ledger> ledger_;
  std::shared_ptr<const MisledWorkers> misled_workers_;  // null unless there are several
  std::shared_ptr<WorkerShares> shares_ = std::make_shared<WorkerShares>();
  std::vector<std::shared_ptr<const CapturedChanges>> captures_;
  std::shared_ptr<const ReplicaLag> replicas_;  // null without any
  std::shared_ptr<PlatformSight> sight_ = std::make_shared<PlatformSight>();
  std::shared_ptr<SinkPace> sink_pace_ = std::make_shared<SinkPace>();
  std::shared_ptr<CopyWork> copies_ = std::make_shared<CopyWork>();
  std::shared_ptr<OperatorProgress> operator_ = std::make_shared<OperatorProgress>();
  std::shared_ptr<Progress> final_read_ = std::make_shared<Progress>();
  std::vector<Load> loads_;          // one for each type
  std::set<kafka::BrokerId> gone_;   // never to come back
  std::optional<Hopeless> unready_;  // why no load was started
  std::shared_ptr<std::string> failed_sql_ = std::make_shared<std::string>();  // of run-sql
  /// What the last broker said whose program ended by itself.
  std::shared_ptr<std::string> broker_exit_ = std::make_shared<std::string>();
};

}  // namespace logquake::scenario
