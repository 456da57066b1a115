// Tracks when the nodes of a run are out, and how long others take to assume their roles. All times
// have the origin of the caller's `now`.
#pragma once

#include <map>
#include <string>
#include <utility>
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

/// By node group: the longest time from a pause or isolation until another node had the role.
using FailoverTimes = std::map<std::string, Duration>;

class OutageTracker {
 public:
  OutageTracker() = default;
  /// `roles` as in FaultTargets::offices.
  explicit OutageTracker(std::vector<std::string> roles) : roles_(std::move(roles)) {}

  void on_fact(const sim::TraceEvent& event, Duration now, sim::Simulation& simulation);
  /// For each kernel event.
  void poll_roles(Duration now, sim::Simulation& simulation);

  /// `now` must not be before the last event.
  bool any_at(Duration now) const { return open_ > 0 || now < isolated_until_; }
  const std::vector<NodeOutage>& all() const { return outages_; }
  const FailoverTimes& failovers() const { return failovers_; }

 private:
  struct VacantRole {
    std::string role;
    sim::NodeId holder;
    NodeOutage outage;
  };
  void on_fault(const sim::Fault& fault, const sim::Node& victim, Duration now);

  std::vector<std::string> roles_;
  std::vector<NodeOutage> outages_;
  int open_ = 0;  // outages whose end is not known yet
  Duration isolated_until_{};
  std::vector<VacantRole> vacant_;
  Duration next_poll_{};
  FailoverTimes failovers_;
};

}  // namespace logquake::scenario
