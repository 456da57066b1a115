// The failing case of a property test, in any language: shrunk, saved, and described on one screen.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "harness/scenario/invariant.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

struct CounterexampleRequest {
  std::filesystem::path path;  // of the scenario file to write
  std::uint64_t seed = 1;
  std::int64_t shrink_runs = 0;  // zero: it is saved as it is
  bool shrinks_cluster = false;
  std::vector<Invariant> invariants{};
  /// Repeats the case with those invariants, which `logquake run` does not have.
  std::string own_command{};
};

struct Counterexample {
  Scenario scenario;  // as saved
  report::RunReport report;
  /// The violation, the harm, the steps or faults, a timeline, and last a `reproduce:` line.
  std::string text;
};

/// Shrinks in child processes, unless the steps drive programs. The last run is in this process.
/// A case that does not fail is saved too.
/// Errors: io_error, invalid_argument for a document that is no scenario.
Result<Counterexample> save_counterexample(const Value& document, const Catalog& catalog,
                                           const CounterexampleRequest& request);

}  // namespace logquake::scenario
