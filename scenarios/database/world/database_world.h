// The database servers of one run and their SQL clients.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/common/store_world.h"
#include "scenarios/database/views/replica_lag.h"
#include "scenarios/database/views/vanished_clients.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// The statements of the plan's SQL workloads that never succeeded, a line for each.
std::vector<Phrase> idle_statements(const KafkaPlan& plan, const Loads& loads);

class DatabaseWorld : public StoreWorld {
 public:
  DatabaseWorld(sim::Simulation& simulation, const KafkaPlan& plan);

  void prepare(ClusterSettings& settings, OperatorProgress& progress) override;
  bool delays_connectors() const override { return plan_.has_replicas; }
  /// Whether the replicas have their primaries' initial data.
  bool is_ready() const override;
  void write_first_round() override;
  void start_load() override;
  bool load_done() const override { return are_finished(clients_.progress()); }
  void stop_load() override { stop(clients_.progress()); }
  bool has_load() const override { return !plan_.sql.empty(); }
  void healed(const std::set<std::string>& gone) override;
  bool has_work_in_flight() const override;
  std::vector<Pending> pending() const override;
  std::vector<Phrase> idle() const override { return idle_statements(plan_, clients_.progress()); }
  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) const override;
  std::map<std::string, std::int64_t> counts() const override { return clients_.counts(); }
  Loads clients() const override { return clients_.progress(); }

 private:
  /// Sessions whose clients are gone, which the operator kills.
  std::vector<OperatorProgress::DeadSession> dead_sessions() const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  ClientNodes clients_;
  Instant healed_at_{};
  std::shared_ptr<const VanishedClients> vanished_clients_;
  std::shared_ptr<const ReplicaLag> replicas_;  // null without any
};

}  // namespace logquake::scenario
