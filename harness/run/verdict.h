// The verdict of a run, from how it ended and what the checkers found.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "sim/simulation.h"

namespace logquake::scenario {

struct RunEnd {
  const sim::Stop& stop;
  std::int64_t max_events = 0;
  std::vector<const Findings*> findings;
  std::vector<std::string> doubts;  // besides those of `findings`
  bool is_violated = false;
  bool is_idle = false;  // drawn faults may be the reason for all doubts
  bool has_programs = false;
};

/// Sets `verdict` and `stop`, and the doubts of an unknown run.
void settle_verdict(report::RunReport& report, RunEnd end);

}  // namespace logquake::scenario
