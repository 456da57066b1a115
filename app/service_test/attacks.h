// The steps of one input, and the faults for each step.
#pragma once

#include <array>
#include <set>
#include <string>
#include <vector>

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

enum class FaultKind : std::uint8_t {
  kill,
  error,
  failed_commit,
  lost_reply,
  outage,
  stall_and_kill,
  sigterm,
  rebalance,
  failover,
  hang,
  status_429,
  status_500,
  status_503,
  conflict,
  lock_timeout,
  overtake
};
inline constexpr std::array fault_names{"kill",          "error",
                                        "failed commit", "lost reply",
                                        "long outage",   "stall, then kill",
                                        "SIGTERM",       "rebalance",
                                        "failover",      "hang",
                                        "HTTP 429",      "HTTP 500",
                                        "HTTP 503",      "conflict",
                                        "lock timeout",  "overtake, then kill"};

struct StepFault {
  std::size_t step = 0;
  FaultKind kind = FaultKind::kill;
  sim::Trigger trigger{};
};

/// Those that begin in that time, without most repeats of one step.
std::vector<Step> steps_between(Duration from, Duration to, const Input& input,
                                const Observation& run);
/// The step that writes the place; null if no title says so. Of several, the last one of its program
/// up to the step `hit`, or else the next one.
const Step* writer_of(const report::EffectPlace& place, const std::vector<Step>& steps,
                      std::size_t hit = 0);
/// The request at `at` waits for that long. Up to then, a run must be the one that had the step.
sim::FaultStep delay_of(const Step& step, Duration at, Duration length);

/// The nodes that some faults need.
struct Peers {
  std::vector<std::string> replicated{};  // database servers that have a standby
  std::vector<std::string> http_stubs{};
  bool has_real_databases = false;
};

class Attacks {
 public:
  /// `reference` is a run of `trial` with at least three inputs, far enough apart. The second is attacked: the first opens connections, and the third shows what a backlog does.
  Attacks(Trial trial, const Observation& reference, Peers peers);

  const std::vector<Step>& steps() const { return steps_; }
  const Input& input() const { return trial_.plan.inputs.back(); }
  /// Whether the same program has taken such a step before.
  bool follows(std::size_t step, Step::Kind kind) const;
  bool is_in_share_group(const std::string& program) const { return sharers_.contains(program); }
  Duration restart_slot() const { return trial_.restart_slot; }
  std::size_t steps_left_out() const { return left_out_; }
  /// Each fault that applies, at each step.
  std::vector<StepFault> single_faults() const;
  Trial trial_with(const StepFault& fault) const;
  /// Three of those at random times, for random_trial().
  std::vector<StepFault> random_faults(std::uint64_t seed) const;
  /// Inputs come quickly, and tasks are scheduled at random.
  Trial random_trial(std::uint64_t seed, const std::vector<StepFault>& faults) const;

  /// "worker is killed before OffsetCommit of orders".
  std::string sentence(const StepFault& fault) const;

 private:
  bool applies(std::size_t step, FaultKind kind) const;
  /// Returns how long it lasts.
  Duration add(const StepFault& fault, sim::FaultPlan& plan) const;
  Duration add_failover(const StepFault& fault, sim::FaultPlan& plan) const;

  Trial trial_;
  Duration first_input_;  // in a random trial
  Peers peers_;
  std::vector<std::string> postgres_servers_;
  Duration second_input_;
  std::vector<Step> steps_;
  std::size_t left_out_ = 0;
  std::map<std::string, Duration> session_timeouts_;  // by program
  std::set<std::string> sharers_;
};

}  // namespace logquake::scenario::service_test
