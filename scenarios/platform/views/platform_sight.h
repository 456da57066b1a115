// The live state of a served platform: node health, partitions, groups, connectors and totals.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/endpoint/sight.h"
#include "harness/scenario/platform_state.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class PlatformSight {
 public:
  void on_fact(const sim::TraceEvent& event);
  Sight tables(const ClusterView& cluster) const;
  int workers_started() const { return workers_started_; }
  /// Without their offsets.
  std::map<std::string, PlatformState::Group> groups() const;
  std::map<std::string, PlatformState::Connector> connectors() const;

 private:
  struct Group {
    std::string state = "Empty";
    std::size_t members = 0;
    std::map<kafka::TopicPartition, kafka::Offset> committed{};
  };
  struct Connector {
    std::string state = "UNASSIGNED";
    std::string worker{};
    std::map<std::int32_t, std::string> tasks{};  // their states
  };
  void track_health(const sim::TraceEvent& event);
  void track_totals(const sim::TraceEvent& event);
  SightTable health_table(const ClusterView& cluster) const;
  SightTable totals_table() const;
  SightTable group_table(const ClusterView& cluster) const;
  SightTable connector_table() const;

  std::map<std::string, Group> groups_;
  std::map<std::string, Connector> connectors_;
  int workers_started_ = 0;

  std::map<std::string, std::string> problems_;        // by server; empty for a healthy one
  std::map<std::string, std::int64_t> registrations_;  // the zxid of each znode in /brokers/ids
  std::set<std::string> zookeeper_clients_;            // nodes that are connected
  std::map<kafka::TopicPartition, std::vector<kafka::BrokerId>> replicas_;

  std::set<std::string> simulated_groups_;
  std::int64_t produced_ = 0;
  std::int64_t consumed_ = 0;
  std::int64_t rows_written_ = 0;
};

}  // namespace logquake::scenario
