// Carries out committed KRaft metadata on a broker: its settings, its image of the cluster, and the roles
// of its replicas. Changes that come together are applied as one. Source: K-KR-36.
#pragma once

#include "models/broker/kraft/metadata_state.h"
#include "models/broker/server/data_plane.h"

namespace logquake::kafka {

class MetadataPublisher {
 public:
  MetadataPublisher(sim::Node& node, CurrentConfig& current, DataPlane& data)
      : node_(node), current_(current), data_(data) {}

  /// Before the logs are loaded: applies the settings, and deletes the logs of topics and replicas that were removed meanwhile.
  void prepare(const kraft::MetadataState& state);
  /// Blocks.
  void publish(kraft::MetadataState state);

 private:
  void apply_settings(const kraft::MetadataState& state);
  void replace_image(const kraft::MetadataState& state);
  bool hosts(const kraft::MetadataState& state, const TopicPartition& id) const;

  sim::Node& node_;
  CurrentConfig& current_;
  DataPlane& data_;
  kraft::MetadataState published_;
};

}  // namespace logquake::kafka
