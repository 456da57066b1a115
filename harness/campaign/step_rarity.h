// Orders the steps of a run by how rare they are in the first seeds of a hunt.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "harness/campaign/step_recorder.h"
#include "sim/random.h"

namespace logquake::scenario {

/// How often one run passed a RunStep::id, a RunStep::context or a ReachedState::state.
struct StepCount {
  std::uint64_t key = 0;
  std::uint64_t count = 0;
  LOGQUAKE_FIELDS(key, count);
};
std::vector<StepCount> count_steps(const std::vector<RunStep>& steps);

struct RankedStep {
  const RunStep* step = nullptr;
  std::int64_t rank = 0;  // the lowest is attacked first
};

class StepRarity {
 public:
  /// The order of the runs does not matter.
  void add_run(const std::vector<StepCount>& counts, std::int64_t events);

  /// One context of each step, by ascending rank. The ranks are random, in proportion to how common
  /// the step is: with a strict order, no seed would ever attack the common ones.
  std::vector<RankedStep> rank(const std::vector<const RunStep*>& steps, sim::Random& random) const;

  bool contains(std::uint64_t key) const { return frequencies_.contains(key); }
  /// Zero without a run.
  std::int64_t mean_events() const { return runs_ == 0 ? 0 : events_ / runs_; }

 private:
  std::int64_t draw_rank(std::uint64_t key, sim::Random& random) const;

  std::map<std::uint64_t, std::int64_t> frequencies_;
  std::int64_t runs_ = 0;
  std::int64_t events_ = 0;
};

}  // namespace logquake::scenario
