// The steps that the platform's clients take: which exist, and who takes them. See docs/steps.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/step.h"
#include "models/client/consumer.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

std::vector<std::string> platform_verbs();

/// Who takes a step.
struct StepClients {
  enum class Kind : std::uint8_t { producer, consumer, sharer, sql, administrator };
  Kind kind = Kind::administrator;
  std::vector<std::size_t> numbers{};  // from 0, among the nodes of that kind

  /// "producer-1" for the number 0.
  std::string node(std::size_t number) const;
};

/// Errors: invalid_argument, with what the scenario has instead.
Result<StepClients> clients_for(const ClientCall& step, const KafkaPlan& plan);

/// The consumers of a group, or the one on a node. Errors: invalid_argument.
Result<StepClients> members_of(const std::string& group, const KafkaPlan& plan);
/// Reads the options `partition` and `offset`. Returns nothing unless both are valid.
std::optional<kafka::Offsets> position_in(const ClientCall& step);

/// As SteppedSetup::client_steps(). Invariant: clients_for() accepts each.
std::vector<std::string> usual_client_steps(const KafkaPlan& plan);

}  // namespace logquake::scenario
