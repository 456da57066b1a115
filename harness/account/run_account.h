// Observes one run through the monitors of its systems, and computes its account.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "harness/account/metric_store.h"
#include "harness/account/trouble_tally.h"
#include "harness/scenario/kit.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// It must outlive the simulation that it watches.
class RunAccount {
 public:
  /// The account of a run that is not `detailed` has no disk sizes, chains or series.
  explicit RunAccount(bool is_detailed) : is_detailed_(is_detailed), troubles_(is_detailed) {}

  /// Must be the first subscriber, so that a sample does not see the event that follows it.
  void start_sampling(sim::Simulation& simulation);
  void stop_sampling() { next_sample_ = Instant::max(); }
  void add_monitors(sim::Simulation& simulation, const Setup& setup);

  void begin_load(Instant now);
  void end_load(Instant now);

  /// See metric_values().
  std::map<std::string, std::int64_t> values(Instant now) const;
  /// Changes with each sample.
  Instant next_sample() const { return next_sample_; }

  /// Returns what is unhealthy now, and the trouble so far. Asking does not change the final account.
  report::Account so_far(Instant now) const;
  /// `report` must be judged, and have its trace events if it was recorded.
  report::Account finish(const report::RunReport& report);

 private:
  void sample_until(Instant now);
  report::Account summary(const MetricStore& metrics, Instant now) const;

  bool is_detailed_;
  Monitors monitors_;
  MetricStore metrics_;
  TroubleTally troubles_;
  Instant next_sample_{};
  std::optional<Instant> load_began_;
  std::optional<Instant> load_ended_;
};

}  // namespace logquake::scenario
