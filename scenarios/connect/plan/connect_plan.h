// What a scenario says about Connect workers, connectors and the routes of rows.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/tools/typed_commands.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/database/plan/database_plan.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

/// A connector that writes records into tables.
struct CopyingSink {
  std::string connector;
  std::map<std::string, std::string> tables;  // by topic: "copy.users" for "users"; may be empty
};

/// Where a sink puts the records of a topic.
struct SinkTable {
  std::string sink;
  std::string topic;
  std::string table;  // "copy.users"
};

struct CommandWorkload {
  std::vector<kafka::tools::TypedCommand> commands;
  ClusterSettings cluster{};  // whose brokers `--bootstrap-server` names
  Duration after{};
  Duration every = 1s;    // from the end of a command to the next one
  Duration ctrl_c = 10s;  // how long a command runs that would never end by itself
};

/// See plan_access.h; KafkaPlan documents the fields.
template <template <class> class Ref>
struct ConnectFields : ClusterFields<Ref> {
  template <class Whole, class = decltype(std::declval<Whole>().sinks)>
  ConnectFields(Whole&& whole)
      : ClusterFields<Ref>(whole),
        routes(whole.routes),
        sinks(whole.sinks),
        folded_topics(whole.folded_topics),
        uncompared(whole.uncompared),
        awaits_sources(whole.awaits_sources),
        commands(whole.commands),
        typed_connectors(whole.typed_connectors),
        halted(whole.halted),
        topic_discovery(whole.topic_discovery),
        capture_delay(whole.capture_delay),
        lost_worker_delay(whole.lost_worker_delay),
        sql(whole.sql),
        has_replicas(whole.has_replicas),
        replica_delay(whole.replica_delay) {}

  Ref<std::vector<RowRoute>> routes;
  Ref<std::vector<CopyingSink>> sinks;
  Ref<std::vector<std::string>> folded_topics;
  Ref<std::vector<std::string>> uncompared;
  Ref<bool> awaits_sources;
  Ref<std::vector<CommandWorkload>> commands;
  Ref<std::vector<std::string>> typed_connectors;
  Ref<std::set<std::string>> halted;
  Ref<Duration> topic_discovery;
  Ref<Duration> capture_delay;
  Ref<Duration> lost_worker_delay;
  Ref<std::vector<SqlWorkload>> sql;
  Ref<bool> has_replicas;
  Ref<Duration> replica_delay;

  /// Whether a curl command pauses, changes or deletes that connector.
  bool is_taken_over(const std::string& connector) const {
    return halted.contains(connector) || this->operations.steered.contains(connector);
  }
};
using ConnectPlan = ConnectFields<ReadOnly>;
using ConnectDraft = ConnectFields<Writable>;

}  // namespace logquake::scenario
