// Which simulation this process runs, for those who tell why it died.
#pragma once

#include <utility>

namespace logquake::sim {
class Simulation;
}

namespace logquake::scenario {

/// While it lives, a fatal signal is told with the name of the task that ran, or whose stack ran
/// over.
class WatchedSimulation {
 public:
  explicit WatchedSimulation(const sim::Simulation& simulation)
      : simulation_(&simulation), before_(std::exchange(latest_, this)) {}
  WatchedSimulation(const WatchedSimulation&) = delete;
  WatchedSimulation& operator=(const WatchedSimulation&) = delete;
  /// Stepped runs end in any order, so this one need not be the latest.
  ~WatchedSimulation() {
    auto** link = &latest_;
    while (*link != this) link = &(*link)->before_;
    *link = before_;
  }

  /// That of the latest one that lives, or null. Signal handlers may ask.
  static const sim::Simulation* current() {
    return latest_ == nullptr ? nullptr : latest_->simulation_;
  }

 private:
  // A signal handler has no other way to it: a process runs one simulation at a time.
  static inline WatchedSimulation* latest_ = nullptr;

  const sim::Simulation* simulation_;
  WatchedSimulation* before_;
};

}  // namespace logquake::scenario
