// The account of one run: its metrics, what is unhealthy at its end, the trouble that repeats, and
// the events that led to each harm. harness/account computes it, and all outputs only present it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "reports/harm_kind.h"
#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// The samples of one metric with one set of labels. It has only the samples that differ from the
/// one before.
struct Series {
  std::string name{};
  std::string labels{};  // as OpenMetrics writes them, without the braces
  std::string help{};
  bool is_counter = false;
  bool shows_health = false;  // a change for the worse is reported at the end
  std::vector<std::int64_t> at_ms{};
  std::vector<std::int64_t> values{};

  /// Requires that `ms` is not before the last sample.
  void add(std::int64_t ms, std::int64_t value);
  /// Returns zero before the first sample.
  std::int64_t value_at(std::int64_t ms) const;

  LOGQUAKE_FIELDS(name, labels, help, is_counter, shows_health, at_ms, values);
};

/// Combines two values of a metric with different labels: the longer of two times, or else the sum.
std::int64_t combined_value(std::string_view metric, std::int64_t one, std::int64_t other);
/// Returns one series without labels for each metric.
std::vector<Series> totals_of(const std::vector<Series>& all);

/// A trace event, with all that is needed to print it.
struct CitedEvent {
  std::int64_t id = 0;
  std::int64_t at_ns = 0;
  std::string node{};
  std::string kind{};
  Phrase sentence{};
  std::int64_t count = 1;  // of the events with this kind and reason, of which it is the first

  bool operator==(const CitedEvent&) const = default;
  LOGQUAKE_FIELDS(id, at_ns, node, kind, sentence, count);
};

/// A metric that ends worse than it was when the workload began, or that grew throughout it.
struct EndState {
  std::string metric{};
  std::string subject{};  // the value of its label
  std::int64_t before = 0;
  std::int64_t after = 0;  // at the end of the workload if it has grown, or else of the run
  bool has_grown = false;
  Phrase sentence{};

  bool operator==(const EndState&) const = default;
  LOGQUAKE_FIELDS(metric, subject, before, after, has_grown, sentence);
};

/// Errors, retries, exits or rebalances with one reason.
struct Trouble {
  CitedEvent first{};
  /// The time from each occurrence to the next error or success of the same work.
  std::int64_t time_lost_ns = 0;

  bool operator==(const Trouble&) const = default;
  LOGQUAKE_FIELDS(first, time_lost_ns);
};

/// Two to four events in the order of the trace, from the first abnormal one to the harm.
struct HarmChain {
  HarmKind harm = HarmKind::none;
  std::vector<CitedEvent> events{};
  LOGQUAKE_FIELDS(harm, events);
};

struct Account {
  std::vector<EndState> at_end{};
  std::vector<Trouble> troubles{};  // the one with the most time lost comes first
  std::vector<Phrase> exercised{};  // "3 leader elections"
  std::vector<HarmChain> chains{};  // only of recorded runs
  std::vector<Series> series{};     // likewise

  bool is_healthy() const { return at_end.empty() && troubles.empty(); }
  /// Returns no events if the harm has no chain.
  std::span<const CitedEvent> chain_of(HarmKind harm) const;

  LOGQUAKE_FIELDS(at_end, troubles, exercised, chains);
};

}  // namespace logquake::report
