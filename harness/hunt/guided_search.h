// The search of a guided hunt. The first seeds run unchanged, and the states that they reach are the
// baseline. A later run that reaches another state is branched with one more fault at that event,
// and so are its branches. A seed's result depends only on the baseline, so it is the same for any
// number of workers, shards and interruptions.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "harness/hunt/campaign.h"
#include "harness/process/run_all.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

struct GuidedSearch {
  std::vector<const Scenario*> scenarios;
  std::uint64_t first_seed = 1;  // of all shards
  std::optional<std::uint64_t> last_seed;
  std::optional<sim::Strategy> strategy;
  bool check_determinism = false;
  WorkerPool::Options workers;
  /// What a candidate's number means. Greater numbers do not have smaller seeds.
  std::function<RunPlace(std::uint64_t)> place_of;
  std::string directory{};  // of the hunt, for program journals; may be empty
};

using AcceptsLine = std::function<bool(std::uint64_t, FinishedWork<std::string>)>;

/// As run_until_accepted(). No result is an error, also if a run killed its process: it is the line
/// of a HuntedRun with all runs of the seed. Baseline seeds that are not candidates are run too,
/// for their states only.
FirstAccepted guided_search(const GuidedSearch& search, const Candidates& candidates,
                            const AcceptsLine& accepts, const std::function<bool()>& goes_on);

}  // namespace logquake::scenario
