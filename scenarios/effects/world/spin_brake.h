// Slows the machine of a program that retries without a pause, so that the wait for it stays cheap.
// The wait is as long as before, so a program that gives up after some time still gets that far.
#pragma once

#include <cstdint>
#include <map>

#include "sim/simulation.h"

namespace logquake::scenario::effects {

class SpinBrake {
 public:
  void count_event(sim::NodeId node) { ++counts_[node].in_this_second; }
  /// Call it once a second.
  void apply(sim::Simulation& simulation);

 private:
  struct Counts {
    std::int64_t in_this_second = 0;
    std::int64_t while_spinning = 0;
  };
  std::map<sim::NodeId, Counts> counts_;
};

}  // namespace logquake::scenario::effects
