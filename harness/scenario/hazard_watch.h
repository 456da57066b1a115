// Known hazards: behaviour of a real system that breaks one of its own invariants.
#pragma once

#include "harness/scenario/checker.h"
#include "harness/scenario/excuse.h"

namespace logquake::scenario {

/// Collects the evidence of known hazards, and reports nothing itself. If it explains every
/// violation of a run, the runner reports them as anomalies with the hazard's name.
class HazardWatch : public SelectiveChecker {
 public:
  void at_end(const Ending&, Findings&) final {}
};

}  // namespace logquake::scenario
