#pragma once

// How long a healed run may take to converge: a slow run goes on, a stalled one does not.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "harness/scenario/kit.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// A run gets `settle`. While its backlog still shrinks it gets as much again, up to 20 times. A
/// stalled one gets the longest time-out in force, unless the scenario has its own `settle`.
class Patience {
 public:
  Patience(const Scenario& scenario, const World& world, Instant healed, bool had_faults = false);

  /// Call it often while the run converges.
  void glance(Instant now);
  /// The time is over and the run has not converged: how much more it gets, or nothing.
  std::optional<Duration> more_time(const std::vector<Pending>& pending);

  Duration time_given() const { return given_; }
  const std::vector<PendingStall>& stalls() const { return stalls_; }
  /// Whether the time ran out while the backlog was shrinking.
  bool is_still_catching_up() const { return is_still_catching_up_; }
  /// For a run that has converged: reports the outage if it needed the long time-out.
  void report_slow_recovery(Instant now, Findings& findings) const;

 private:
  void note_stalls(Instant now);
  /// Whether some flow has less pending than at every earlier look. A backlog that only rises and
  /// falls, as that of a source in bulk mode does, soon stops reaching new lows.
  bool has_backlog_shrunk();
  /// The first that may still come; null where there is none.
  const Pending* first_open(const std::vector<Pending>& pending) const;

  /// A sink's backlog that no checker waits for. A fault can stall it as long as any other consumer.
  std::optional<Pending> stalled_sink() const;

  const World& world_;
  bool had_faults_;
  bool awaits_links_;
  Duration settle_;
  Duration given_;
  Instant healed_;
  std::optional<Timeout> timeout_;
  std::optional<Pending> stalled_;                // for which the time-out was given
  std::map<std::string, std::int64_t> least_;     // pending, by flow
  std::map<std::string, Instant> pending_since_;  // by line
  std::vector<PendingStall> stalls_;
  Instant sampled_ = healed_;
  int rounds_ = 1;
  bool has_looked_ = false;
  bool is_still_catching_up_ = false;
};

/// A line for each flow with pending data: "lag of group billing behind topic orders: 12 of 400".
std::string lag_lines(const std::vector<report::Flow>& flows);

}  // namespace logquake::scenario
