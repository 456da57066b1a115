// The parts of aimed attacks that reach the recovery paths of brokers and clients.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/scenario/attack.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// A second fault while a crashed broker recovers. It draws from its own stream, so that a script
/// without one stays as it is.
class SecondFault {
 public:
  explicit SecondFault(const AttackScript& script);

  /// Whether add() needs the node's name, and not a role.
  bool needs_name() const { return kind_ == Kind::power_loss; }
  /// `recovering` restarts `back` after the script's latest step. Returns how much longer the
  /// cluster needs, which notices a dead broker within `detection`.
  Duration add(AttackScript& script, const std::vector<std::string>& brokers,
               const std::string& recovering, Duration back, Duration detection);

 private:
  enum class Kind : std::uint8_t { none, stop, crash, power_loss };
  sim::Random random_;
  Kind kind_;
};

/// In half of the scripts, brokers execute a few requests at once and answer them late.
class LateAnswers {
 public:
  explicit LateAnswers(const KafkaPlan& plan);
  void add(AttackScript& script) const;

 private:
  bool is_on_;
  bool has_consumers_;
  bool has_transactions_;
};

}  // namespace logquake::scenario
