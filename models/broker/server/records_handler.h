// DeleteRecords. Source: K-LOG-33, K-LOG-34, K-API-21.
#pragma once

#include "models/broker/metadata/metadata_image.h"
#include "models/broker/replication/replica_manager.h"
#include "models/protocol/delete_records.h"
#include "sim/node.h"

namespace logquake::kafka {

class RecordsHandler {
 public:
  RecordsHandler(sim::Node& node, ReplicaManager& replicas, const MetadataImage& metadata)
      : node_(node), replicas_(replicas), metadata_(metadata) {}

  /// Blocks until all live replicas begin where they are to begin, for at most the request's
  /// timeout.
  DeleteRecordsResponse handle(const DeleteRecordsRequest& request);

 private:
  /// The leader's own log begins there from now on. Errors: K-LOG-34.
  Outcome<Offset> begin(const TopicPartition& partition, Offset offset);

  sim::Node& node_;
  ReplicaManager& replicas_;
  const MetadataImage& metadata_;
};

}  // namespace logquake::kafka
