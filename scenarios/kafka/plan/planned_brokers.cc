#include "scenarios/kafka/plan/planned_brokers.h"

#include <algorithm>

namespace logquake::scenario {

kafka::BrokerConfig brokers_of(const KafkaPlan& plan) {
  const auto broker = broker_config_of(plan.cluster);
  return broker ? *broker : kafka::BrokerConfig{};
}

// One broker may have its own retention, and their clocks are not quite the same.
Duration least_offsets_retention(const KafkaPlan& plan) {
  const bool are_alike = std::ranges::none_of(
      plan.cluster.own_broker_properties,
      [](const auto& own) { return own.second.find("offsets.retention") != std::string::npos; });
  return are_alike ? brokers_of(plan).offsets_retention / 2 : Duration{};
}

}  // namespace logquake::scenario
