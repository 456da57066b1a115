// The time series of one run, and the comparison of its end with its healthy start.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "harness/scenario/monitor.h"
#include "reports/account.h"

namespace logquake::scenario {

/// The period in which the workloads ran. Its start is the healthy state.
struct LoadPeriod {
  Instant from{};
  Instant to{};
};

class MetricStore {
 public:
  /// Requires that `now` is not before the last sample.
  void sample(const Monitors& monitors, Instant now);

  /// Returns the series by name and labels.
  std::vector<report::Series> series() const;
  /// Compares the last sample with the start of `load`. User's subjects come before internal ones.
  std::vector<report::EndState> end_states(LoadPeriod load) const;
  /// Returns the counters that have risen since `from`: "3 leader elections".
  std::vector<Phrase> exercised(Instant from) const;
  /// Whether no gauge was worse at `at` than at `from`.
  bool was_healthy(Instant from, Instant at) const;

 private:
  class Sample;
  struct Entry {
    const Metric* metric = nullptr;
    report::Series series{};
    std::int64_t sample = 0;  // the number of the last one that gave it a value
  };
  using Key = std::tuple<std::string_view, std::string, std::string>;  // name, subject, error

  std::map<Key, Entry, std::less<>> entries_;
  std::int64_t samples_ = 0;
};

/// Returns the present values by `name{labels}`, and the total of each metric by its name alone.
std::map<std::string, std::int64_t> metric_values(const Monitors& monitors, Instant now);

}  // namespace logquake::scenario
