// How a system shows its health: metrics, errors that may repeat, and abnormal events. A monitor
// only reads the trace, so it cannot change a run. docs/metrics.md describes the results.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "sim/trace/fact.h"

namespace logquake::scenario {

/// The name of a counter ends in `_total`, and that of a time in `seconds`.
struct Metric {
  /// The change that a result reports at the end.
  enum class Worse : std::uint8_t { never, higher, lower, growing };

  std::string_view name;
  std::string_view label;  // empty if the metric has one value
  std::string_view help;
  /// What it counts, in the singular. A healthy run lists the counters that have a noun and no state.
  std::string_view noun{};
  Worse worse = Worse::never;
  /// The template of its worse state, with the label's value and the counted noun.
  std::string_view state{};
  /// A backlog that grows is reported from this size on.
  std::int64_t least_backlog = 0;
};

/// Takes the present value of each series. A series that gets none is zero.
class Readings {
 public:
  virtual ~Readings() = default;
  /// `metric` must be a constant. `error` is the value of a second label with that name.
  virtual void add(const Metric& metric, std::string_view subject, std::int64_t value,
                   std::string_view error = {}) = 0;
};

/// What an event is about. A harm's chain has only events that concern the harmed data.
struct Concern {
  enum class Kind : std::uint8_t { cluster, topic, group, connector, database, application };
  Kind kind = Kind::cluster;
  std::string_view name{};      // of the topic, group or connector
  std::int32_t partition = -1;  // of the topic
};

/// Identifies the work that an error holds up, such as one producer's writes to one partition.
struct Work {
  std::string_view owner{};
  std::string_view item{};
  std::int64_t number = 0;
};

/// Takes the events that a healthy run does not have.
class TroubleLog {
 public:
  virtual ~TroubleLog() = default;
  /// Adds a change for the worse that is no error, such as an ISR that shrinks.
  virtual void note(const sim::TraceEvent& event, Concern about) = 0;
  /// Adds a change that can discard written data, such as a new leader or a crash recovery.
  virtual void discard(const sim::TraceEvent& event, Concern about) = 0;
  /// Adds an error. Its `work`, if it has an owner, loses time until its next error or success.
  virtual void fail(const sim::TraceEvent& event, Concern about, std::string_view reason,
                    Work work = {}) = 0;
  /// Adds an error that the client handles. Such errors are trouble only if they cost a second.
  virtual void retry(const sim::TraceEvent& event, Concern about, std::string_view reason,
                     Work work) = 0;
  virtual void succeed(const sim::TraceEvent& event, Work work) = 0;
};

class Monitor {
 public:
  virtual ~Monitor() = default;
  /// It must keep the rule of Trace::subscribe_selective().
  virtual void on_event(const sim::TraceEvent& event, TroubleLog& log) = 0;
  /// Returns all metrics that read() may add.
  virtual std::span<const Metric* const> metrics() const { return {}; }
  /// The engine calls it each simulated second, between two events.
  virtual void read(Instant /*now*/, Readings& /*readings*/) const {}
};

class Monitors : public std::vector<std::unique_ptr<Monitor>> {};

}  // namespace logquake::scenario
