#include "scenarios/platform/kafka_workloads.h"

#include <utility>

#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/produce_workload.h"

namespace logquake::scenario {
namespace {

template <auto spec>
WorkloadType on_whole_plan() {
  auto own = spec();
  return {std::move(own.name),
          std::move(own.about),
          std::move(own.keys),
          std::move(own.client),
          std::move(own.counts),
          own.is_awaited,
          own.needs_cluster,
          [](TableReader& parameters, KafkaPlan& plan, DatabaseUsers& users) {
            spec().read(parameters, plan, users);
          },
          [](const KafkaPlan& plan) { return spec().clients(plan); }};
}

}  // namespace

std::vector<WorkloadType> workload_types() {
  return {sql_load(), produce_load(), consume_load(), command_load()};
}

std::vector<Choice> kafka_workloads() {
  std::vector<Choice> choices;
  for (auto& type : workload_types())
    choices.push_back({std::move(type.name), std::move(type.about), std::move(type.keys)});
  return choices;
}

WorkloadType sql_load() { return on_whole_plan<sql_load>(); }
WorkloadType produce_load() { return on_whole_plan<produce_load>(); }
WorkloadType consume_load() { return on_whole_plan<consume_load>(); }
WorkloadType command_load() { return on_whole_plan<command_load>(); }

}  // namespace logquake::scenario
