// Tries other values of settings on one run, until its harm ends.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "commands/advise/experiments.h"
#include "harness/scenario/tunable_kit.h"

namespace logquake::scenario::advice {

struct Cure {
  std::vector<SettingChange> changes;
  /// Further seeds on which the same faults did the harm, and the changes ended it. Any change shifts
  /// a run's timing, so without one the cure may be chance.
  int confirmed_seeds = 0;
};

class Sweep {
 public:
  /// All references must outlive the sweep.
  Sweep(Experiments& experiments, const Symptom& target, bool uses_catalogue,
        const Witness& witness, std::int64_t most_runs);

  /// The next minimal change that ends the harm, causes no other, and moves as much data.
  std::optional<Cure> next();
  /// "None of 212 other values of settings ends it."
  std::string failure_text() const;

 private:
  using Batch = std::vector<Alternative>;

  Result<Scenario> changed(const Batch& batch) const;
  void split_first();
  Batch with_remedy(Batch batch, const Witness& tried) const;
  bool is_cured(const Observation& before, const Observation& after) const;
  bool cures(const Batch& batch, const Observation& before);
  void minimize(Batch& batch);
  std::optional<Cure> confirmed(const Batch& batch);

  Experiments& experiments_;
  const Symptom& target_;
  const Witness& witness_;
  bool uses_catalogue_;
  std::int64_t last_run_;
  std::deque<Batch> batches_;
  std::size_t total_ = 0;
};

}  // namespace logquake::scenario::advice
