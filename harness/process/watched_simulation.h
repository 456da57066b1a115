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
      : before_(std::exchange(current_, &simulation)) {}
  WatchedSimulation(const WatchedSimulation&) = delete;
  WatchedSimulation& operator=(const WatchedSimulation&) = delete;
  ~WatchedSimulation() { current_ = before_; }

  /// Null while none lives. Signal handlers may ask.
  static const sim::Simulation* current() { return current_; }

 private:
  // A signal handler has no other way to it: a process runs one simulation at a time.
  static inline const sim::Simulation* current_ = nullptr;

  const sim::Simulation* before_;
};

}  // namespace logquake::scenario
