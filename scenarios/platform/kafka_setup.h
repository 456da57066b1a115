// What a scenario file says about a Kafka platform: [cluster], [[topic]], [[database]], [connect],
// [[connector]], and its workloads and checkers.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "harness/scenario/subsystem.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/platform/kafka_checkers.h"
#include "scenarios/platform/kafka_keys.h"
#include "scenarios/platform/kafka_workloads.h"
#include "scenarios/platform/platform_setup.h"

namespace logquake::scenario {

/// The setup of the kit "kafka", under its released name.
class KafkaSetup : public PlatformSetup {
 public:
  explicit KafkaSetup(TableReader& root);

  static std::vector<Choice> keys() { return kafka_keys(); }
  static std::vector<std::string> file_keys();
  static std::vector<Choice> workload_types() { return kafka_workloads(); }
  static std::vector<Shrinkable> shrinkable();
  static std::vector<Choice> checker_names() { return kafka_checkers(); }
};

}  // namespace logquake::scenario
