// How a leader shares the work out, by either protocol. Pure. Source: C-GRP-6 to 15; Apache Kafka
// 3.7.0, EagerAssignor, IncrementalCooperativeAssignor.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/connect/group/work.h"
#include "sim/base/time.h"

namespace logquake::connect {

/// By the members' ids.
using Shares = std::map<std::string, Work>;

/// What one round changes.
struct Round {
  Shares assigned{};  // beside what each has
  Shares revoked{};
  Duration delay{};  // after which all are to join again; zero: no need
};

/// Round robin over members who have let go of everything: connectors first.
Round eager_round(const Work& configured, const Shares& members);

/// Moves as little as it can. It remembers the rounds before, as long as it leads them all.
class CooperativeAssignor {
 public:
  /// scheduled.rebalance.max.delay.ms.
  explicit CooperativeAssignor(Duration longest_delay) : longest_delay_(longest_delay) {}

  struct Generations {
    int completed = 0;  // the last that the leader itself has an assignment of
    int present = 0;
  };
  /// `members` has what each says that it holds.
  Round assign(const Work& configured, const Shares& members, Generations generations, Instant now);

 private:
  /// What of the lost work is to be given out like new; some it may give to candidates itself.
  Work take_lost(const Work& lost, Shares& next, Instant now);
  Shares revoke_for_balance(const Work& configured, const Shares& next, Instant now);
  void end_delay();

  Duration longest_delay_;
  Work assigned_before_;
  Work revoked_before_;
  std::set<std::string> members_before_;
  int generation_ = -1;
  Duration delay_{};
  std::optional<Instant> delay_ends_;
  std::set<std::string> candidates_;  // who had nothing in some round of the delay
  bool has_just_revoked_ = false;
  int revoking_rounds_ = 0;  // in a row, after the first
};

}  // namespace logquake::connect
