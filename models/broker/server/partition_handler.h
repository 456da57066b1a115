// What administrators do to partitions: CreatePartitions, ElectLeaders,
// AlterPartitionReassignments, ListPartitionReassignments. Only the controller does it. Source:
// K-API-37, K-REP-42, K-REP-43.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "models/broker/metadata/local_controller.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/partition_reassignments.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

class PartitionHandler {
 public:
  PartitionHandler(const MetadataImage& metadata, sim::Signal& metadata_changed,
                   LocalController& controller)
      : metadata_(metadata), metadata_changed_(metadata_changed), controller_(controller) {}

  /// These two block until this broker has heard of the outcome, for at most the request's timeout.
  CreatePartitionsResponse handle(const CreatePartitionsRequest& request);
  ElectLeadersResponse handle(const ElectLeadersRequest& request);
  /// Answered once it is under way.
  AlterPartitionReassignmentsResponse handle(const AlterPartitionReassignmentsRequest& request);
  ListPartitionReassignmentsResponse handle(const ListPartitionReassignmentsRequest& request);

 private:
  bool has_leaders(const std::string& topic, std::int32_t partitions) const;
  std::set<TopicPartition> all_partitions() const;

  const MetadataImage& metadata_;
  sim::Signal& metadata_changed_;
  LocalController& controller_;
};

}  // namespace logquake::kafka
