// Checkers that also see the steps of sim/trace/step.h.
#pragma once

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// Subscribes to steps as to trace events, and gets both in their order.
class StepChecker : public SelectiveChecker {
 public:
  Selection selection() const final { return Selection::subscribed_events_and_steps; }
};

}  // namespace logquake::scenario
