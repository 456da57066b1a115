// The ensemble of one run, with its clients, and one client more that comes when all has healed.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/zookeeper/plan/zookeeper_plan.h"
#include "scenarios/zookeeper/views/ensemble_view.h"
#include "scenarios/zookeeper/views/lost_history.h"
#include "scenarios/zookeeper/workloads/client_program.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class ZookeeperWorld : public World {
 public:
  ZookeeperWorld(sim::Simulation& simulation, const ZookeeperPlan& plan);

  bool is_ready() const override;
  void start_load() override;
  bool load_done() const override;
  void stop_load() override;
  std::set<std::string> expendable(sim::Random& random) const override;
  void healed(const std::set<std::string>& gone) override;
  std::vector<Pending> pending() const override;
  std::vector<DeadEnd> dead_ends() const override;
  std::vector<Phrase> idle() const override;
  bool has_load() const override { return !plan_.workloads.empty(); }
  std::map<std::string, std::int64_t> counts() const override;
  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) const override;
  void add_picture_sources(PictureSources& sources) const override;

 private:
  void add_roles();
  void read_back() const;

  sim::Simulation& simulation_;
  const ZookeeperPlan& plan_;
  std::shared_ptr<EnsembleView> view_;
  std::shared_ptr<LostHistory> history_;
  std::vector<std::shared_ptr<ClientProgress>> clients_;
  std::shared_ptr<ClientProgress> newcomer_;  // that must be able to write (Z-INV-24)
  std::set<std::string> gone_;                // never to come back
  Instant healed_at_;
  mutable bool is_read_back_ = false;  // once everything has converged
};

}  // namespace logquake::scenario
