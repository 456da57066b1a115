// Lets another part of a run say that the programs will not catch up, so that the run stops waiting.
#pragma once

#include <memory>

#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {

struct HopelessWait {
  /// Returns the one flag of that run.
  static std::shared_ptr<bool> of(sim::Simulation& simulation) {
    return sim::SharedView<HopelessWait>().fed_by(simulation.trace())->flag;
  }
  void on_fact(const sim::TraceEvent& /*event*/) {}

  std::shared_ptr<bool> flag = std::make_shared<bool>(false);
};

}  // namespace logquake::scenario::traffic
