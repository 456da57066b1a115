// Reduces a run to the abstract states that it reaches during its workload: the feedback of a
// guided hunt.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "harness/hunt/outage_tracker.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// The trace event at which a run first reached a state.
struct ReachedState {
  std::uint64_t state = 0;
  bool is_major = false;  // a probe or a kind of event, rather than a new context for one
  sim::EventId event;
  Duration at{};  // since the run began
  std::string_view kind;
  int occurrence = 0;  // of that kind during the workload, as a trigger counts
  std::string node;
};

/// An abstract state consists of a node's group, the kind of its event, the state that the event
/// reports without numbers, the node's previous important event, and how many of its group are out.
class StateTracker {
 public:
  /// For RunRequest::watch. Forgets any earlier run.
  void watch(sim::Simulation& simulation);

  /// In the order of the run.
  const std::vector<ReachedState>& states() const { return states_; }
  const std::vector<NodeOutage>& outages() const { return outages_.all(); }

 private:
  struct NodeContext {
    std::uint64_t group = 0;
    std::uint64_t last_kind = 0;  // of level info or above
    Instant last_at;
  };
  void on_fact(const sim::TraceEvent& event, sim::Simulation& simulation);

  bool is_in_load_ = false;
  std::size_t probes_seen_ = 0;
  // These three are never iterated.
  std::unordered_map<std::uint64_t, int> occurrences_;
  std::unordered_map<std::uint64_t, NodeContext> nodes_;
  std::unordered_set<std::uint64_t> seen_;
  std::vector<ReachedState> states_;
  OutageTracker outages_;
};

}  // namespace logquake::scenario
