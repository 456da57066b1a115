// Steps that only checkers see, such as a whole request. Unlike a trace event, a step has no id, is
// not recorded, cannot trigger a fault and does not change the fingerprint.
#pragma once

#include "sim/trace/fact.h"

namespace logquake::sim {

/// The base of a step's type, which adds a `kind` and may borrow its fields.
struct CheckedStep {
  static constexpr Level level = Level::trace;
  template <class Io>
  void io(Io& /*io*/) {}
};

/// Carries a step to the first selective listener that takes it.
struct StepShown : CheckedStep {
  static constexpr std::string_view kind = "step";
  TraceEvent& step;  // gets the id of the latest event
  mutable bool is_taken = false;
};

}  // namespace logquake::sim
