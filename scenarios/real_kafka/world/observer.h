// The node that finds out, as a client, what the servers are doing: it asks for metadata and the
// connectors' status throughout the run, and reads all topics back at the end.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/real_kafka/plan/real_plan.h"
#include "scenarios/real_kafka/views/cluster_state.h"
#include "scenarios/real_kafka/views/final_state.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real {

inline constexpr std::string_view observer_node = "observer-1";

struct ConnectorState {
  /// The operator restarts a failed task, which then counts as running until it fails again.
  static constexpr Duration restart_cycle = 30s;

  Instant at{};    // of the request
  Phrase trouble;  // empty if the connector and all its tasks run, or were paused or stopped
  Instant last_running{};
  // The latest series of errors that follow each other within a restart cycle.
  Phrase error{};
  Instant first_error{};
  Instant last_error{};
};

/// What the observer and the world share.
struct Observations {
  explicit Observations(bool has_real_brokers) : cluster(has_real_brokers) {}

  ClusterState cluster;
  FinalState end;
  std::map<std::string, ConnectorState> connectors;
  std::map<std::string, std::string> workers;  // by task, "my-sink-0"
  std::string connect_leader;
  bool has_placed_topics = false;
  std::string refusal;  // of a topic in `placement`
  /// Set by the world: the load is over, so the final read may begin.
  std::function<bool()> may_read_back = [] { return false; };
};

/// `internal_topics` are not read back.
sim::Program observer(const RealPlan& real, const KafkaPlan& plan,
                      const PlannedConnectors& connectors, std::set<std::string> internal_topics,
                      std::shared_ptr<Observations> seen);

}  // namespace logquake::scenario::real
