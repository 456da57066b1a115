// The platform's state for whoever asks, and the tester's own invariants on it.
#pragma once

#include <memory>
#include <vector>

#include "harness/account/run_account.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/invariant.h"
#include "harness/scenario/kit.h"
#include "harness/scenario/stepped_kit.h"

namespace logquake::scenario {

/// "up", "paused" or "down".
std::string node_state_text(const sim::Simulation& simulation, sim::NodeId node);

class StateReader {
 public:
  /// Must exist before the first event. The simulation must outlive it.
  StateReader(sim::Simulation& simulation, const Setup& setup, const RunAccount& account,
              std::vector<Invariant> invariants);

  /// Valid until the simulation goes on.
  const PlatformState& state();
  /// Cheap enough to ask after every event.
  bool has_unchecked_change() const;
  /// Checks the `always` invariants. Both return false if one is violated.
  bool check_change();
  bool check_at_end();
  /// One for each invariant.
  const std::vector<Findings>& findings() const { return findings_; }

 private:
  void update_platform();
  sim::EventId last_change() const;
  bool check(bool is_at_end);

  sim::Simulation& simulation_;
  const RunAccount& account_;
  Instant metrics_until_ = Instant::min();
  std::shared_ptr<StateView> view_;  // null for a plugin without one
  std::shared_ptr<sim::EventId> last_node_change_ = std::make_shared<sim::EventId>();
  std::vector<Invariant> invariants_;
  std::vector<Findings> findings_;
  PlatformState state_;
  sim::EventId checked_up_to_{};
  bool has_running_checks_;
};

}  // namespace logquake::scenario
