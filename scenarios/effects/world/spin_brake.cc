#include "scenarios/effects/world/spin_brake.h"

#include <utility>

namespace logquake::scenario::effects {
namespace {

// Chosen: a program that works on one input a second has a few dozen events in it.
constexpr std::int64_t spinning_rate = 1'000;
// Chosen: a program that counts its attempts may make thousands at full speed.
constexpr std::int64_t tolerated_events = 20'000;
constexpr Duration delay = 50ms;

}  // namespace

void SpinBrake::apply(sim::Simulation& simulation) {
  for (auto& [id, counts] : counts_) {
    const auto events = std::exchange(counts.in_this_second, 0);
    if (events < spinning_rate) continue;
    counts.while_spinning += events;
    if (counts.while_spinning > tolerated_events) simulation.node(id).begin_slow_cpu(delay);
  }
}

}  // namespace logquake::scenario::effects
