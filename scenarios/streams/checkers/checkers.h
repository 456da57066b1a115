// The promises of Kafka Streams at least once. Each is held under the conditions of its clause, and
// what lies outside them is told as excused.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

struct WatchedOperator {
  streams::Role role{};
  bool follows_records = false;  // a record that is processed again comes to it as before
};

struct WatchedApplication {
  std::map<std::string, WatchedOperator> operators{};  // by node; none where the topology changes
  std::set<std::string> topics{};                      // that it rests on, for KafkaLosses
  bool has_cache = false;
};

using Watched = std::shared_ptr<const std::map<std::string, WatchedApplication>>;
Watched watch_applications(const StreamsPlan& plan);

CheckerFactory tasks_keep_order(Watched watched);         // S-INV-1, S-INV-2, S-INV-12
CheckerFactory stores_are_restored(Watched watched);      // S-INV-4, S-INV-13, S-INV-15
CheckerFactory counts_add_up(Watched watched);            // S-INV-5 to S-INV-7, S-INV-14, S-INV-16
CheckerFactory final_results_are_final(Watched watched);  // S-INV-8
CheckerFactory streams_are_joined(Watched watched);       // S-INV-9, S-INV-10
CheckerFactory tables_are_joined(Watched watched);        // S-INV-11
/// What applications write to the topic, as "a=1@9" or "a=1".
CheckerFactory outputs_are(std::string topic, std::vector<std::string> records);

}  // namespace logquake::scenario
