// The runs of one configuration, added up: what happened to the data, and how long it took.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/hunt/hunted_run.h"
#include "reports/outcome.h"
#include "reports/timing.h"
#include "sim/base/hash.h"

namespace logquake::scenario {

/// A run that shows something, and how to repeat it.
struct ExampleRun {
  std::uint64_t seed = 0;
  std::string name{};  // for `replay`
  std::string command{};
  std::uint64_t fingerprint = 0;
  bool has_passed = false;
};

struct HarmedRun {
  report::HarmKind harm{};
  ExampleRun run;
};

/// Unavailable time per run.
struct Unavailability {
  std::int64_t runs = 0;  // that measured it
  Duration total{};
  Duration longest{};
  ExampleRun longest_run{};

  /// Nothing where it was not measured.
  std::optional<Duration> mean() const;
};

/// One kind of write, or one flow.
struct TimingSummary {
  bool is_write = false;
  std::string from{};
  std::string to{};
  report::Latencies latency{};
  Unavailability unavailable{};
};

/// The worst thing in a run; later is worse.
enum class RunClass : std::uint8_t { clean, other_harm, unknown, loss, failed };
RunClass class_of(const HuntedRun& run);

/// An unhealthy end or a repeated trouble that several runs may have.
struct Recurrence {
  std::int64_t runs = 0;
  std::uint64_t first_seed = 0;
  std::string sentence{};  // of that seed
};

struct RunSummary {
  /// The first run that shows something becomes its example.
  void add(const HuntedRun& run);

  /// Null where no run had that harm.
  const report::HarmTotal* total_of(report::Harm harm) const;
  /// That percentile of the slowest kind of write. Nothing where it was not measured.
  std::optional<Duration> write_latency(int percent) const;
  /// Likewise of the slowest flow.
  std::optional<Duration> end_to_end_latency(int percent) const;

  std::int64_t runs = 0;
  std::vector<report::HarmTotal> outcome{};
  Unavailability writes_unavailable{};  // the time in which any write was stalled
  Unavailability flows_unavailable{};   // the same for flows
  std::vector<TimingSummary> timings{};
  std::vector<FlowCounts> flows{};
  std::int64_t runs_with_flows = 0;  // earlier releases did not record them

  std::map<report::Harm, ExampleRun> first_harmed{};
  std::optional<ExampleRun> first_failed{};
  std::map<RunClass, std::int64_t> classes{};

  /// For the chart of seeds.
  struct Seed {
    std::uint64_t seed = 0;
    RunClass outcome = RunClass::clean;
  };
  static constexpr std::size_t most_seeds = 300;
  std::vector<Seed> first_seeds{};

  // To tell whether two configurations had the same runs, or the same kinds of faults.
  Fingerprint of_runs{};
  Fingerprint of_fault_kinds{};
  std::map<report::HarmKind, ExampleRun> first_untraced{};
  std::optional<HarmedRun> first_untraced_failure{};  // that harm fails that run
  /// Of the runs in `first_harmed`. Earlier releases did not record them.
  std::map<report::Harm, report::HarmExplanation> explanations{};
  std::map<std::string, Recurrence> at_end{};    // by metric
  std::map<std::string, Recurrence> troubles{};  // by their sentence without numbers
};

}  // namespace logquake::scenario
