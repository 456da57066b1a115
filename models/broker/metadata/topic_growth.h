// More partitions for a topic: judges what is asked for and places the new replicas behind the old
// ones. Pure. Source: K-API-37, K-OPS-10; Kafka 3.7, ZkAdminManager.createPartitions(),
// AdminZkClient.createNewPartitionsAssignment().
#pragma once

#include "models/broker/metadata/cluster_metadata.h"
#include "models/broker/metadata/placement.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/errors.h"

namespace logquake::kafka {

/// The topic with as many partitions as are wanted; `brokers` are those that are alive.
/// Errors: REASSIGNMENT_IN_PROGRESS, INVALID_PARTITIONS, INVALID_REPLICA_ASSIGNMENT,
/// INVALID_REPLICATION_FACTOR.
Outcome<TopicAssignment> grown(const TopicAssignment& existing, const CreatePartitionsTopic& wanted,
                               const Racks& brokers);

}  // namespace logquake::kafka
