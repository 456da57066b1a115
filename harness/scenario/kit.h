// The three interfaces through which a system plugs into the engine. A Kit reads its keys of a scenario
// into a Setup, and the Setup builds a World for each run. A new system implements the functions
// below; the base classes are optional roles. See docs/writing-a-model.md.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/choice.h"
#include "harness/scenario/fault_targets.h"
#include "harness/scenario/kit_roles.h"
#include "harness/scenario/setup_roles.h"
#include "harness/scenario/world_roles.h"

namespace logquake::sim {
class Simulation;
}  // namespace logquake::sim

namespace logquake::scenario {

/// The models of one run. The engine destroys a world before its simulation.
class World : public StartUp, public Recovery, public Accounting, public Interaction {
 public:
  virtual ~World() = default;
  /// Starts the workloads. The engine calls it once, when the world is ready.
  virtual void start_load() = 0;
  /// Whether the workloads have done all their work.
  virtual bool load_done() const = 0;
  /// Tells the workloads without an end to stop, because the scenario's length is over.
  virtual void stop_load() {}
  /// Returns the work that must finish after healing, before the run can be judged.
  virtual std::vector<Pending> pending() const = 0;
  /// Whether nothing is pending. The engine asks ten times a simulated second, so override it if
  /// pending() is slow.
  virtual bool is_settled() const { return pending().empty(); }
};

/// What a scenario says about one kit's models. It builds any number of runs.
class Setup : public SetupChecks, public SettleTimes, public DataPaths, public OutsideAccess {
 public:
  virtual ~Setup() = default;
  /// Reads one [[workload]] of a type that the kit lists. `parameters` has its other keys.
  virtual void add_workload(const std::string& type, TableReader& parameters) = 0;
  /// Reads one [[expect]] with a checker that the kit lists. It returns nothing after a problem.
  virtual std::optional<CheckerFactory> checker(const std::string& name,
                                                TableReader& parameters) = 0;
  /// Returns the checkers that watch every run, whether the scenario names them or not.
  virtual std::vector<CheckerFactory> checkers() const = 0;
  virtual FaultTargets targets() const = 0;
  /// Puts nodes, programs, roles and actions on the simulation, and does not run it.
  virtual std::unique_ptr<World> build(sim::Simulation& simulation) const = 0;
};

/// A plugin: the scenario keys, workloads and checkers of one system.
class Kit : public Instrumentation,
            public KnownCauses,
            public Vocabulary,
            public FileImport,
            public Presentation,
            public Variation {
 public:
  virtual ~Kit() = default;
  virtual std::string_view name() const = 0;   // "kafka"
  virtual std::string_view about() const = 0;  // one sentence
  /// Returns the kit's top-level keys. A scenario belongs to the kit whose keys it uses, unless it
  /// says `kit = "..."`.
  virtual std::vector<Choice> keys() const = 0;
  /// Reads those keys, and adds mistakes to `root.problems()`. The result is never null, and must
  /// not keep `root`.
  virtual std::unique_ptr<Setup> read(TableReader& root) const = 0;
  virtual std::vector<Choice> workloads() const = 0;
  virtual std::vector<Choice> checkers() const = 0;
};

}  // namespace logquake::scenario
