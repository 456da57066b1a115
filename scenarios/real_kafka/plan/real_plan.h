// What a scenario says about running Kafka's real code.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/real_kafka/plan/installed_code.h"

namespace logquake::scenario::real {

/// A topic that is created before anything else, on the brokers that the scenario names.
struct PlacedTopic {
  kafka::NewTopic topic;
  std::vector<std::vector<kafka::BrokerId>> replicas;  // of each partition
};

struct RealPlan {
  bool has_real_brokers = false;
  bool has_real_workers = false;
  bool has_real_clients = false;
  bool is_observed = false;  // modelled brokers, seen only as real ones are
  std::vector<PlacedTopic> placement;
  std::vector<std::string> plugins;  // absolute
  std::string log_level = "error";   // of the lines in the timeline
  Releases releases;
  std::map<std::string, std::string> own_releases;  // by node
  std::string upgrade_to;
  bool replays_old_journal = false;  // of version 2, which needs the command lines of then
};

RealPlan read_real_plan(TableReader& root, const KafkaPlan& plan);

/// Makes `connect.plugins` absolute, so that a stored run finds them from any folder.
void resolve_plugin_paths(Value& document, Problems& problems);

}  // namespace logquake::scenario::real
