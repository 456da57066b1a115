// The judge of properties of whole runs: the run must pass, and what does not can be brought back.
#pragma once

#include <rapidcheck.h>

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/catalog.h"
#include "harness/scenario/invariant.h"
#include "harness/testing/drawn_case.h"

namespace logquake::scenario {

struct RunPassesOptions {
  /// Where the scenarios of failures are written, "<folder>/<name>.toml".
  std::filesystem::path folder = "property-failures";
  /// How many candidates `shrink` tries for a failure, two at a time; zero: none, which leaves it
  /// to RapidCheck. For runs that are too slow for that, whose cases then do not shrink:
  /// rc::gen::noShrink(drawn_cases(...)).
  std::int64_t shrink_runs = 0;
  /// The file's name; empty: that of the GoogleTest test that runs.
  std::string name{};
  /// Whether a case that wrote nothing is discarded. Any other doubt fails.
  bool may_prove_nothing = true;
  /// Your own, made with always() or at_end(). They fail the case as a built-in one does.
  std::vector<Invariant> invariants{};
  /// Lets `shrink` remove brokers, replicas and topics too.
  bool shrinks_cluster = false;
};

/// What is wrong with the run of the case, or nothing for one that passes: the violation, the faults, a
/// timeline, and the command that repeats it. With `shrink_runs` that is of the smallest scenario
/// that fails alike, "<name>.shrunk.toml". While RapidCheck shrinks, a case that fails for another
/// cause counts as passing. Runs in this process, trials of `shrink` in its children. Throws
/// std::runtime_error where no file can be written.
std::optional<std::string> trouble_with_run(const DrawnCase& drawn, const Catalog& catalog,
                                            const RunPassesOptions& options = {});

/// Inside a property: fails it unless the run passes. RapidCheck then shrinks the case; its last
/// line is the string for RC_PARAMS that repeats the search. A test that passes prints what happened to
/// the data in its cases; it fails if more than half of them proved nothing.
void expect_run_passes(const DrawnCase& drawn, const Catalog& catalog,
                       const RunPassesOptions& options = {});

/// Inside a property: draws faults and a seed for the scenario, and expects that run to pass.
void expect_runs_pass(const Scenario& scenario, const RunPassesOptions& options = {});

}  // namespace logquake::scenario
