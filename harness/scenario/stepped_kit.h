// What a plugin adds so that steps can drive its clients and read its state. Without it a stepped
// run can still inject faults and advance time.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "harness/document/input_error.h"
#include "harness/scenario/platform_state.h"
#include "harness/scenario/step.h"
#include "harness/scenario/step_result.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// Follows a run through its trace events, and changes nothing in it.
class StateView {
 public:
  virtual ~StateView() = default;
  /// Brings all but `nodes` up to date. It gets the same `state` each time, between two events.
  virtual void update(PlatformState& state) = 0;
  /// The latest trace event that may have changed the state.
  virtual sim::EventId last_change() const = 0;
};

/// See Setup::steps().
class SteppedSetup {
 public:
  virtual ~SteppedSetup() = default;
  virtual std::vector<std::string> client_verbs() const = 0;
  /// Errors: invalid_argument.
  virtual Checked<void> check_step(const ClientCall& step) const = 0;
  /// One step for each thing that the scenario's clients can do: what generators pick from.
  virtual std::vector<std::string> client_steps() const = 0;
  /// Called before the first event of the run.
  virtual std::shared_ptr<StateView> watch_state(sim::Simulation& simulation) const = 0;
};

/// See World::steps(). The engine calls it outside all tasks, so nothing may block.
class SteppedWorld {
 public:
  virtual ~SteppedWorld() = default;
  /// Hands a checked step to its client. The result is `pending` until the client is through.
  virtual std::shared_ptr<const StepResult> begin_step(const ClientCall& step) = 0;
  /// Whether the clients run their workloads at their own pace.
  virtual void set_working(bool is_working) = 0;
  /// Whether the servers have their full redundancy. The clients may still be behind.
  virtual bool has_recovered() const = 0;
  /// Whether a writer of the scenario has written nothing.
  virtual bool has_unused_writer() const { return false; }
};

}  // namespace logquake::scenario
