// Subscribes a view to the trace of a run.
#pragma once

#include <memory>

#include "sim/simulation.h"

namespace logquake::scenario {

/// The trace shares ownership of the listener, because it outlives the world.
template <class Listener>
std::shared_ptr<Listener> listening(sim::Simulation& simulation,
                                    std::shared_ptr<Listener> listener) {
  const auto deliver = [listener](const sim::TraceEvent& event) { listener->on_fact(event); };
  if constexpr (sim::Selective<Listener>) {
    simulation.trace().subscribe_selective(deliver);
  } else {
    simulation.trace().subscribe(deliver);
  }
  return listener;
}

}  // namespace logquake::scenario
