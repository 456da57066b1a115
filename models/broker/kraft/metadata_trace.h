// Records the trace events of committed metadata. Every node replays the log, also after each restart,
// so the nodes of a cluster share this object to record each change once. No behaviour depends on it.
#pragma once

#include <map>
#include <set>
#include <string>

#include "models/broker/config.h"
#include "models/broker/kraft/metadata_state.h"
#include "sim/node.h"

namespace logquake::kafka::kraft {

class MetadataTrace {
 public:
  /// `before` does not have the batch yet.
  void on_committed(sim::Node& node, const BrokerConfig& config, std::int64_t offset,
                    ControllerEpoch epoch, const MetadataState& before, const MetadataBatch& batch);
  /// The broker has carried out the log up to `end`.
  void on_published(sim::Node& node, BrokerId broker, std::int64_t end);

 private:
  struct Deletion {
    std::int64_t offset = 0;
    std::set<BrokerId> holders;
  };
  void on_topic(sim::Node& node, const BrokerConfig& config, const TopicRecord& topic,
                const MetadataState& before, const MetadataBatch& batch);

  std::int64_t offset_ = -1;
  std::map<std::string, Deletion> deletions_;
};

}  // namespace logquake::kafka::kraft
