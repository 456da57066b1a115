// The types of load that a Kafka scenario may have: how it asks for them, and who does them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/choice.h"
#include "scenarios/common/progress.h"
#include "scenarios/database/plan/database_users.h"
#include "scenarios/platform/plan/kafka_plan.h"
#include "sim/node.h"

namespace logquake::scenario {

/// Makes the program of one client, which tells how far it has come.
using LoadClient = std::function<sim::Program(std::shared_ptr<Progress>)>;

struct WorkloadType {
  std::string name;   // as `type = "..."` has it: "produce"
  std::string about;  // one sentence
  std::vector<KeyChoice> keys;
  std::string client;  // what its machines are called: "producer" for "producer-1"
  std::string counts;  // what its clients do, for the report: "records acknowledged"
  /// Whether the load is over only when they have done what they had to do.
  bool is_awaited = true;
  bool needs_cluster = true;
  /// Adds a [[workload]] to the plan.
  void (*read)(TableReader& parameters, KafkaPlan& plan, DatabaseUsers& users);
  /// Everybody whom the plan has of this type, in order. The plan must outlive them.
  std::vector<LoadClient> (*clients)(const KafkaPlan& plan);
};

/// All types. Their machines begin in this order.
std::vector<WorkloadType> workload_types();

/// The same for lists and suggestions.
std::vector<Choice> kafka_workloads();

// Each stands in workloads/, beside the program of its clients.
WorkloadType sql_load();
WorkloadType produce_load();
WorkloadType consume_load();
WorkloadType command_load();

}  // namespace logquake::scenario
