// FindCoordinator: which broker leads the partition that a group's records live in. Source:
// K-API-10.
#pragma once

#include <cstdint>
#include <optional>

#include "models/broker/controller/topic_creation.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/protocol/group_membership.h"

namespace logquake::kafka {

class CoordinatorFinder {
 public:
  CoordinatorFinder(const MetadataImage& metadata, TopicCreation& creation)
      : metadata_(metadata), creation_(creation) {}

  /// The number that the broker's coordinator hashes with, which stays when the topic grows
  /// (K-OPS-16). Without it, the topic's present one.
  void set_partition_count(std::int32_t count) { partition_count_ = count; }

  /// Blocks while the internal topic is created.
  FindCoordinatorResponse handle(const FindCoordinatorRequest& request);

 private:
  const MetadataImage& metadata_;
  TopicCreation& creation_;
  std::optional<std::int32_t> partition_count_;
};

}  // namespace logquake::kafka
