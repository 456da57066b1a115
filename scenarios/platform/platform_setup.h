// One scenario of a platform: the parts that its systems have read.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/stepped_kit.h"
#include "scenarios/common/system.h"

namespace logquake::scenario {

struct PlannedConnectors;

using Systems = std::shared_ptr<const std::vector<System>>;

class PlatformSetup : public Setup, public SteppedSetup {
 public:
  PlatformSetup(Systems systems, TableReader& root);

  void add_workload(const std::string& type, TableReader& parameters) override;
  std::optional<CheckerFactory> checker(const std::string& name, TableReader& parameters) override;
  void finish(Problems& problems) override;
  void rehearse(const Value& document, Problems& problems) const override;
  Duration further_settle() const override;
  std::optional<Timeout> longest_timeout() const override;
  std::vector<CheckerFactory> checkers() const override;
  std::set<std::string> internal_scopes() const override;
  std::set<std::string> scopes() const override;
  FaultTargets targets() const override;
  report::PipelineView pipeline_view(const Value& document) const override;
  void add_monitors(sim::Simulation& simulation, Monitors& monitors) const override;
  std::vector<Door> doors() const override;
  std::unique_ptr<World> build(sim::Simulation& simulation) const override;

  const SteppedSetup* steps() const override { return this; }
  std::vector<std::string> client_verbs() const override;
  Checked<void> check_step(const ClientCall& step) const override;
  std::vector<std::string> client_steps() const override;
  std::shared_ptr<StateView> watch_state(sim::Simulation& simulation) const override;

  /// Adds a problem for each `runtime` that none of the systems provides.
  void refuse_missing_runtimes(TableReader& root) const;

  const KafkaPlan& plan() const { return shared_->plan; }
  const PlannedConnectors& connectors() const;
  /// Null before finish().
  const std::shared_ptr<const Pipeline>& pipeline() const { return shared_->pipeline; }

 private:
  void refuse_equal_names(TableReader& root) const;

  Systems systems_;
  // On the heap, so that the parts' references survive a move.
  std::unique_ptr<SharedSetup> shared_ = std::make_unique<SharedSetup>();
};

}  // namespace logquake::scenario
