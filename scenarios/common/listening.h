// Subscribes a view to the trace of a run.
#pragma once

#include <memory>

#include "sim/simulation.h"

namespace logquake::scenario {

/// The trace shares ownership of the listener, because it outlives the world.
template <class Listener>
std::shared_ptr<Listener> listening(sim::Simulation& simulation,
                                    std::shared_ptr<Listener> listener) {
  simulation.trace().subscribe(
      [listener](const sim::TraceEvent& event) { listener->on_fact(event); });
  return listener;
}

}  // namespace logquake::scenario
