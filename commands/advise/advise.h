// Hunts for harm, and finds the settings that remove it.
#pragma once

#include <cstdint>

#include "commands/advise/advice.h"
#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

struct Request {
  std::uint64_t first_seed = 1;
  std::int64_t seeds = 100;       // as many fresh ones follow them
  std::int64_t most_runs = 2000;  // at least twice `seeds`
  int jobs = 1;
  Experiments::Progress progress{};
  std::int64_t memory_bytes = default_memory_bytes;  // of one worker
  RunLog* log = nullptr;
  /// Changes are tried on the first eighth of the seeds, and on those of the rest that show another harm.
  bool samples_adaptively = false;
  bool has_matrix = true;
  bool uses_catalogue = true;
  /// Called once, as soon as a run shows harm. May be null.
  std::function<void(const Symptom&, const Observation&)> on_first_finding{};
  /// Otherwise only an example with one fault is tried without it.
  bool shrinks_examples = true;
};

/// Blocks until it is done. The result does not depend on `jobs` or on the machine.
/// Errors: timed_out, if `progress` returned false.
Result<Advice> advise(const Scenario& scenario, const Request& request);

}  // namespace logquake::scenario::advice
