// One seed of a guided hunt: its own run, and branches from the new states that its runs reach.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "harness/process/worker_pool.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// Performs one run in another process.
using RunIsolator = std::function<WorkResult(const std::function<std::string()>&)>;

struct SeedExploration {
  std::uint64_t seed = 1;
  std::optional<sim::Strategy> strategy;
  bool check_determinism = false;
  /// The states that are not new. Null for a seed of the baseline, which is not branched.
  const std::set<std::uint64_t>* baseline = nullptr;
  sim::SpareStacks* spare_stacks = nullptr;
  RunIsolator isolate;           // empty: all runs are made in this process
  std::uint64_t first_seed = 1;  // these two as in GuidedSearch
  std::string directory{};
};

/// Blocks for all runs, and stops at the first that fails. Returns the seed's line of hunt.jsonl;
/// for a seed of the baseline, the input of learn_states().
std::string explore_seed(const Scenario& scenario, const SeedExploration& request);

/// Adds the states of a baseline seed, and returns its line of hunt.jsonl.
std::string learn_states(const std::string& explored, std::set<std::uint64_t>& baseline);

}  // namespace logquake::scenario
