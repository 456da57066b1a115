// Finds the point of a run at which a user wants one more fault, and the trigger that means it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "harness/run/runner.h"
#include "sim/base/result.h"
#include "sim/trace/event_log.h"

namespace logquake::scenario {

class BranchPoint {
 public:
  /// An event's number, a time as reports print it, or the nth event of a kind in the workload.
  using Wanted = std::variant<sim::EventId, Instant, sim::OnFact>;
  /// "4711", "6.451s", "broker.isr-shrank" or "broker.isr-shrank:2". Errors: invalid_argument.
  static Result<Wanted> parse(const std::string& text, const Kit& kit);

  explicit BranchPoint(Wanted wanted) : wanted_(std::move(wanted)) {}

  /// For RunRequest::watch. The other functions are for after the run.
  void watch(sim::Simulation& simulation);
  /// Errors: invalid_argument: the run has no such point, or it is outside the workload.
  Result<sim::Trigger> trigger(const RunResult& result) const;
  /// "event 4711 (6.451s, broker-3: ...)", or the time.
  const std::string& description() const { return description_; }
  /// The run's fingerprint up to the point.
  std::uint64_t fingerprint() const { return fingerprint_; }

 private:
  void on_fact(const sim::TraceEvent& event, const sim::Trace& trace);
  /// Whether this is the event with the wanted number.
  bool advance_to(sim::EventId id, Instant at, const sim::Trace& trace);
  void arrive(std::string description, sim::Trigger trigger);

  Wanted wanted_;
  sim::EventLog kernel_events_;
  std::map<std::string_view, int> occurrences_;  // by kind, during the workload
  Instant load_began_;
  bool is_in_load_ = false;
  std::optional<sim::Trigger> trigger_;
  std::string description_;  // empty until the point is reached
  std::uint64_t fingerprint_ = 0;
};

}  // namespace logquake::scenario
