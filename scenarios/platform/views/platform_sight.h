// Partitions, groups and connectors as a person watches them while the platform is served.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "harness/serve/endpoint/sight.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class PlatformSight {
 public:
  void on_fact(const sim::TraceEvent& event);
  Sight tables(const ClusterView& cluster) const;
  int workers_started() const { return workers_started_; }

 private:
  struct Group {
    std::string state = "Empty";
    std::size_t members = 0;
    std::map<std::string, kafka::Offset> committed{};  // by partition
  };
  struct Connector {
    std::string state = "UNASSIGNED";
    std::string worker{};
    std::map<std::int32_t, std::string> tasks{};  // their states
  };
  SightTable group_table(const ClusterView& cluster) const;
  SightTable connector_table() const;

  std::map<std::string, Group> groups_;
  std::map<std::string, Connector> connectors_;
  int workers_started_ = 0;
};

}  // namespace logquake::scenario
