// The offsets that the coordinators have. ClusterView::committed() differs: it hides a commit that
// goes back without moving a consumer.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "scenarios/kafka/views/cluster_view.h"

namespace logquake::scenario {

class CommittedOffsets {
 public:
  using ByPartition = std::map<kafka::TopicPartition, std::int64_t>;

  void on_fact(const sim::TraceEvent& event, const ClusterView& cluster);
  /// An offset that a coordinator failover has lost is an earlier one, or -1.
  const std::map<std::string, ByPartition>& by_group() const { return committed_; }

 private:
  std::map<std::string, ByPartition> committed_;
};

}  // namespace logquake::scenario
