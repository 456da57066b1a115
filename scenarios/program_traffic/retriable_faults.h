// [retriable_faults]: attacks that every Kafka client is meant to survive.
#pragma once

#include <optional>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/kit.h"
#include "models/cluster.h"
#include "models/protocol/api_key.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::traffic {

struct RetriableFaults {
  std::vector<kafka::ApiKey> apis{};
  Duration longest_delay = 8s;
  bool holds_transaction_requests = false;
};

Choice retriable_faults_keys();
/// Nothing if the scenario has no such table.
std::optional<RetriableFaults> read_retriable_faults(TableReader& root,
                                                     const ClusterSettings& cluster);

/// Replaces the attacks and errors in `targets`. They strike `programs`, or without any the
/// simulated producers, consumers and Connect workers.
void use_retriable_faults(const RetriableFaults& faults, const std::vector<ProgramPlan>& programs,
                          const ClusterSettings& cluster, FaultTargets& targets);

}  // namespace logquake::scenario::traffic
