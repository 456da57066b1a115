#include "scenarios/platform/kafka_workloads.h"

#include <utility>

namespace logquake::scenario {

std::vector<WorkloadType> workload_types() {
  return {sql_load(), produce_load(), consume_load(), command_load()};
}

std::vector<Choice> kafka_workloads() {
  std::vector<Choice> choices;
  for (auto& type : workload_types())
    choices.push_back({std::move(type.name), std::move(type.about), std::move(type.keys)});
  return choices;
}

}  // namespace logquake::scenario
