// Latency and unavailable time of one run, in simulated time. docs/compare-configurations.md defines
// both.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::report {

/// A histogram, because the percentiles of many runs cannot be derived from those of each.
class Latencies {
 public:
  /// Rounds up by at most 10 %.
  void add(Duration latency);
  void add(const Latencies& other);

  std::int64_t count() const;
  /// 50 is the median and 100 the maximum. Nothing without a sample.
  std::optional<Duration> percentile(int percent) const;

  bool operator==(const Latencies&) const = default;

  template <class Io>
  void io(Io& io) {
    io("up_to_us", bounds_);
    io("counts", counts_);
    counts_.resize(bounds_.size());
  }

 private:
  void add_to_bucket(std::int64_t bound, std::int64_t samples);

  std::vector<std::int64_t> bounds_;  // ascending
  std::vector<std::int64_t> counts_;
};

/// A period in which work was waiting or failing, and none succeeded.
struct StallPeriod {
  Instant from{};
  Instant to{};

  bool operator==(const StallPeriod&) const = default;

  template <class Io>
  void io(Io& io) {
    io("from_ns", from);
    io("to_ns", to);
  }
};

/// A stall of one flow.
struct Stall {
  StallPeriod period{};
  std::vector<std::string> parts{};  // its ends and links: "topic orders", "group billing"
};

/// Overlapping stalls count once.
Duration unavailable_time(std::vector<StallPeriod> stalls);

/// What tells a standstill from a stalled partition and from a growing lag. It is not stored, and
/// so not compared.
struct TimingEvidence {
  /// Successes that are at most this far apart belong to one busy period.
  static constexpr Duration longest_pause = 30s;

  std::vector<std::string> links{};       // that carry the flow
  std::vector<StallPeriod> busy{};        // each from a success to a success
  std::vector<StallPeriod> of_lanes{};    // the stalls before they were joined
  std::vector<StallPeriod> last_items{};  // of each lane, from its send to its arrival

  bool operator==(const TimingEvidence&) const { return true; }
};

/// The measurements of one kind of write, or of one flow from end to end.
struct Timing {
  bool is_write = false;
  Phrase from{};  // as in Flow
  Phrase to{};
  Latencies latency{};
  std::vector<StallPeriod> stalls{};
  TimingEvidence evidence{};

  bool operator==(const Timing&) const = default;

  template <class Io>
  void io(Io& io) {
    io("write", is_write);
    io("from", from);
    io("to", to);
    io("latency", latency);
    io("stalls", stalls);
  }
};

/// Joins the timings that have the same ends, and drops those that measured nothing.
std::vector<Timing> combined_timings(std::vector<Timing> timings);

/// Builds a Timing from operations, given in the order in which they end. A lane can stall while
/// others work, as a partition does.
class TimingMeter {
 public:
  enum class Of : std::uint8_t { writes, flow };
  /// A shorter wait is only latency. The limit for flows is above a JDBC source's default poll
  /// interval and a new group's first rebalance.
  static constexpr Duration shortest_write_stall = 1s;
  static constexpr Duration shortest_flow_stall = 10s;

  TimingMeter() : TimingMeter(Of::writes) {}
  explicit TimingMeter(Of what) : timing_{.is_write = what == Of::writes} {}

  void succeeded(Instant began, Instant ended, std::size_t lane = 0);
  /// The lane is unavailable until its next success or, if none follows, until its last failure.
  void failed(Instant began, Instant ended, std::size_t lane = 0);
  /// An operation without a result: its client died, or the run ended.
  void waited(Instant began, Instant until, std::size_t lane = 0);

  Timing timing(Phrase from, Phrase to, std::vector<std::string> links = {}) const;

 private:
  struct LaneState {
    Instant last_success{};
    std::optional<StallPeriod> failing{};
    Instant last_began{};
  };

  Timing timing_;
  std::map<std::size_t, LaneState> lanes_;
};

}  // namespace logquake::report
