#include "models/protocol/api_key.h"

#include <algorithm>

#include "models/protocol/adapter_apis.h"

namespace logquake::kafka {

std::string_view name_of(ApiKey key) {
  switch (key) {
    case ApiKey::produce:
      return "Produce";
    case ApiKey::fetch:
      return "Fetch";
    case ApiKey::list_offsets:
      return "ListOffsets";
    case ApiKey::metadata:
      return "Metadata";
    case ApiKey::leader_and_isr:
      return "LeaderAndIsr";
    case ApiKey::stop_replica:
      return "StopReplica";
    case ApiKey::update_metadata:
      return "UpdateMetadata";
    case ApiKey::controlled_shutdown:
      return "ControlledShutdown";
    case ApiKey::offset_commit:
      return "OffsetCommit";
    case ApiKey::offset_fetch:
      return "OffsetFetch";
    case ApiKey::find_coordinator:
      return "FindCoordinator";
    case ApiKey::join_group:
      return "JoinGroup";
    case ApiKey::heartbeat:
      return "Heartbeat";
    case ApiKey::leave_group:
      return "LeaveGroup";
    case ApiKey::sync_group:
      return "SyncGroup";
    case ApiKey::describe_groups:
      return "DescribeGroups";
    case ApiKey::list_groups:
      return "ListGroups";
    case ApiKey::api_versions:
      return "ApiVersions";
    case ApiKey::create_topics:
      return "CreateTopics";
    case ApiKey::delete_topics:
      return "DeleteTopics";
    case ApiKey::delete_records:
      return "DeleteRecords";
    case ApiKey::init_producer_id:
      return "InitProducerId";
    case ApiKey::offset_for_leader_epoch:
      return "OffsetForLeaderEpoch";
    case ApiKey::add_partitions_to_txn:
      return "AddPartitionsToTxn";
    case ApiKey::add_offsets_to_txn:
      return "AddOffsetsToTxn";
    case ApiKey::end_txn:
      return "EndTxn";
    case ApiKey::write_txn_markers:
      return "WriteTxnMarkers";
    case ApiKey::txn_offset_commit:
      return "TxnOffsetCommit";
    case ApiKey::describe_configs:
      return "DescribeConfigs";
    case ApiKey::alter_configs:
      return "AlterConfigs";
    case ApiKey::create_partitions:
      return "CreatePartitions";
    case ApiKey::delete_groups:
      return "DeleteGroups";
    case ApiKey::elect_leaders:
      return "ElectLeaders";
    case ApiKey::incremental_alter_configs:
      return "IncrementalAlterConfigs";
    case ApiKey::alter_partition_reassignments:
      return "AlterPartitionReassignments";
    case ApiKey::list_partition_reassignments:
      return "ListPartitionReassignments";
    case ApiKey::offset_delete:
      return "OffsetDelete";
    case ApiKey::alter_partition:
      return "AlterPartition";
    case ApiKey::describe_cluster:
      return "DescribeCluster";
    case ApiKey::describe_producers:
      return "DescribeProducers";
    case ApiKey::describe_transactions:
      return "DescribeTransactions";
    case ApiKey::list_transactions:
      return "ListTransactions";
    case ApiKey::allocate_producer_ids:
      return "AllocateProducerIds";
    case ApiKey::describe_quorum:
      return "DescribeQuorum";
    case ApiKey::add_raft_voter:
      return "AddRaftVoter";
    case ApiKey::remove_raft_voter:
      return "RemoveRaftVoter";
    case ApiKey::describe_log_dirs:
      return "DescribeLogDirs";
    case ApiKey::describe_topic_partitions:
      return "DescribeTopicPartitions";
    case ApiKey::consumer_group_heartbeat:
      return "ConsumerGroupHeartbeat";
    case ApiKey::consumer_group_describe:
      return "ConsumerGroupDescribe";
    case ApiKey::share_group_heartbeat:
      return "ShareGroupHeartbeat";
    case ApiKey::share_group_describe:
      return "ShareGroupDescribe";
    case ApiKey::share_fetch:
      return "ShareFetch";
    case ApiKey::share_acknowledge:
      return "ShareAcknowledge";
    case ApiKey::initialize_share_group_state:
      return "InitializeShareGroupState";
    case ApiKey::read_share_group_state:
      return "ReadShareGroupState";
    case ApiKey::write_share_group_state:
      return "WriteShareGroupState";
    case ApiKey::delete_share_group_state:
      return "DeleteShareGroupState";
    case ApiKey::read_share_group_state_summary:
      return "ReadShareGroupStateSummary";
    case ApiKey::describe_share_group_offsets:
      return "DescribeShareGroupOffsets";
    case ApiKey::alter_share_group_offsets:
      return "AlterShareGroupOffsets";
    case ApiKey::delete_share_group_offsets:
      return "DeleteShareGroupOffsets";
  }
  const auto* api = adapter_api(key);
  return api != nullptr ? api->name : "unknown";
}

const ApiRange* range_of(ApiKey key) {
  // The table has no gap among the frequent keys.
  if (const auto at = static_cast<std::size_t>(key);
      at < std::size(api_ranges) && api_ranges[at].key == key)
    return &api_ranges[at];
  const auto found = std::ranges::lower_bound(api_ranges, key, {}, &ApiRange::key);
  return found == api_ranges.end() || found->key != key ? nullptr : &*found;
}

}  // namespace logquake::kafka
