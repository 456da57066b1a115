// The PostgreSQL servers of one run: their roles, failover, and what they still have to do.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "scenarios/common/store_world.h"
#include "scenarios/database/plan/postgres_actions.h"

namespace logquake::scenario {

class ServerHealth;

class PostgresWorld : public StoreWorld {
 public:
  PostgresWorld(sim::Simulation& simulation, const KafkaPlan& plan);

  void prepare(ClusterSettings& settings, OperatorProgress& /*progress*/) override {
    settings.fenced_servers = fenced_;
    settings.is_warming_up = is_warming_up_;
  }
  bool delays_connectors() const override { return !groups_.empty(); }
  // DatabaseWorld runs the SQL workloads of both engines.
  bool has_load() const override { return false; }
  /// Waits until the standbys that synchronize slots have every failover slot.
  std::vector<Pending> warm_up() override;
  void start_load() override { *is_warming_up_ = false; }
  bool load_done() const override { return true; }
  std::vector<Pending> pending() const override;
  std::vector<DeadEnd> dead_ends_of(const std::vector<Pending>& dependent) const override;

 private:
  void add_roles();
  Status fail_over(const std::string& server);

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  std::vector<std::shared_ptr<const ServerHealth>> groups_;
  std::shared_ptr<std::set<std::string>> fenced_ = std::make_shared<std::set<std::string>>();
  std::shared_ptr<bool> is_warming_up_ = std::make_shared<bool>(false);
};

}  // namespace logquake::scenario
