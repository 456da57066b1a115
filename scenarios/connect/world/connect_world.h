// The Connect workers of one run, and the rows that their connectors have yet to deliver.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/connect/views/captured_changes.h"
#include "scenarios/connect/views/copy_work.h"
#include "scenarios/connect/views/first_offsets.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/connect/views/sink_pace.h"
#include "scenarios/connect/views/source_restarts.h"
#include "scenarios/connect/views/wal_captures.h"
#include "scenarios/connect/views/worker_shares.h"
#include "scenarios/connect/world/misled_workers.h"
#include "scenarios/kafka/world/cluster_world.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// Values of Pending::kind, each with its subject.
inline constexpr std::string_view pending_sink = "sink";        // the partition
inline constexpr std::string_view pending_table = "rows";       // "shop.users>copy.users"
inline constexpr std::string_view pending_capture = "capture";  // the connector

Phrase line_of_missing(const RowTracker& rows, const std::string& first, std::int64_t count);

class ConnectWorld : public World {
 public:
  ConnectWorld(sim::Simulation& simulation, const KafkaPlan& plan,
               const PlannedConnectors& connectors, const ClusterWorld& cluster);

  /// Waits for the workers, the snapshots with their copies, and the sources' first offsets.
  std::vector<Pending> warm_up() override;
  void start_load() override { terminals_.start(simulation_); }
  bool load_done() const override { return are_finished(terminals()); }
  void stop_load() override { stop(terminals()); }
  bool has_load() const override {
    return !plan_.commands.empty() || !plan_.operations.connectors.empty();
  }
  void healed(const std::set<std::string>& gone) override;
  std::vector<Pending> pending() const override;
  bool has_work_in_flight() const override {
    return workers_left_ > 0 && source_restarts_->may_send_again(simulation_.now());
  }
  std::map<std::string, std::int64_t> counts() const override { return terminals_.counts(); }

  // Each explains lines of whole.pending(), or returns nothing.
  std::vector<DeadEnd> missing_workers() const;
  std::vector<DeadEnd> stuck_on_postgres() const;
  std::vector<DeadEnd> endless_rebalances(const World& whole) const;
  std::optional<std::vector<DeadEnd>> delayed_rebalance(const World& whole) const;
  std::vector<DeadEnd> rows_of_busy_sinks(const World& whole) const;

  /// Names a wait for a slot as the cause of a table's stall that has no other.
  void explain_table_stall(Outage& stall) const;

  bool lacks_rows() const;
  /// Whether a connector has yet to begin, or rows that no checker compares are still in flight.
  bool is_copying() const;
  /// Connectors that report no failure although rows are waiting for them.
  std::vector<std::string> silent_connectors() const;
  /// Restarts workers with a stale copy of the config topic, as an operator would.
  void repair(sim::Node& terminal) const;

  const Loads& terminals() const { return terminals_.progress(); }
  const FirstOffsets& first_offsets() const { return *first_offsets_; }
  const Obstacles& obstacles() const { return *obstacles_; }
  const CopyWork& copies() const { return *copies_; }
  const auto& rows() const { return rows_; }
  const auto& captures() const { return captures_; }

 private:
  void add_roles();

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  const ClusterView& view_;
  ClientNodes terminals_;
  std::shared_ptr<const Obstacles> obstacles_;
  std::vector<std::shared_ptr<const RowTracker>> rows_;
  std::vector<std::shared_ptr<const CapturedChanges>> captures_;
  std::shared_ptr<const WalCaptures> wal_;
  std::vector<std::string> wal_connectors_;
  std::shared_ptr<const MisledWorkers> stale_workers_;  // null unless there are several workers
  std::shared_ptr<WorkerShares> assignments_ = std::make_shared<WorkerShares>();
  std::shared_ptr<SourceRestarts> source_restarts_ = std::make_shared<SourceRestarts>();
  int workers_left_ = plan_.cluster.connect_workers;  // without those that never return
  std::shared_ptr<FirstOffsets> first_offsets_ = std::make_shared<FirstOffsets>();
  std::shared_ptr<SinkPace> sink_pace_ = std::make_shared<SinkPace>();
  std::shared_ptr<CopyWork> copies_ = std::make_shared<CopyWork>();
};

}  // namespace logquake::scenario
