// What the runner itself states: how far the run has come.
#pragma once

#include <string>

#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

struct PhaseBegan {
  static constexpr std::string_view kind = "run.phase-began";
  static constexpr sim::Level level = sim::Level::info;
  std::string phase;  // "load", "healing", "judging", or, with something still pending, "giving-up"
  LOGQUAKE_FIELDS(phase);
  std::string sentence() const {
    if (phase == "load") return "everything is ready; the workload and fault injection begin";
    if (phase == "healing") return "the workload ends; faults heal";
    if (phase == "giving-up")
      return "not everything has converged in time; the invariants are checked";
    return "everything has converged; the invariants are checked";
  }
};

}  // namespace logquake::scenario
