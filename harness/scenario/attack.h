// The fault family `aimed`: sequences of faults that test what a system's guarantees depend on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/scenario/fault_chain.h"
#include "harness/scenario/kit.h"
#include "sim/random.h"

namespace logquake::scenario {

/// A chain, and the time at which it starts or begins to wait for its event.
struct TimedChain {
  Duration at{};
  FaultChain chain;
  std::string event_group{};  // the group of the nodes that record the chain's event
};

/// Collects the steps of one attack. Offsets count from the attack's start.
struct AttackScript {
  const FaultTargets& targets;
  sim::Random random;
  Duration start{};       // since the workload began
  Duration room{};        // from `start` until all faults heal
  bool is_first = false;  // no attack came before it
  std::vector<TimedChain> chains{};

  void at(Duration offset, sim::Fault fault);
  /// At the first such event from `offset` on. The target "teller" is the node that records it.
  void on(const CriticalMoment& event, Duration offset, sim::Fault fault);
  /// `delay` after the latest at() or on(), if that was injected.
  void then(Duration delay, sim::Fault fault);
  /// A random time in whole milliseconds; at most half of `room`.
  Duration span(Duration low, Duration high);
};

/// From `offset` on, the node loses power when it has renamed a file that it has not synced, and
/// that file is damaged. It restarts a second later.
void cut_power_after_rename(AttackScript& script, const std::string& node, Duration offset,
                            sim::Random& random);

enum class Kill : std::uint8_t { process, power };

/// Kills the node that records one of the events, and restarts it.
Attack kill_at(std::vector<CriticalMoment> events, Kill how = Kill::process);

/// The same for events of a recovery, which it first provokes by restarting the target `restarted`.
Attack kill_in_recovery(std::string restarted, std::vector<CriticalMoment> events,
                        Kill how = Kill::process);

}  // namespace logquake::scenario
