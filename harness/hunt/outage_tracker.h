// Tracks when the nodes of a run are out. All times are since the run began.
#pragma once

#include <string>
#include <vector>

#include "sim/simulation.h"

namespace logquake::scenario {

/// A time in which a node was down, paused or isolated.
struct NodeOutage {
  std::string node;
  std::string group;
  Duration from{};
  Duration to = Duration::max();
};

class OutageTracker {
 public:
  void on_fact(const sim::TraceEvent& event, sim::Simulation& simulation);
  const std::vector<NodeOutage>& all() const { return outages_; }

 private:
  std::vector<NodeOutage> outages_;
};

}  // namespace logquake::scenario
