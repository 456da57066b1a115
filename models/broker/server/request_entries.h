// The topics, groups or ids that a client's request lists, whatever its API calls that list.
#pragma once

#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "models/broker/server/error_responses.h"
#include "models/protocol/admin.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/describe_cluster.h"
#include "models/protocol/describe_log_dirs.h"
#include "models/protocol/describe_quorum.h"
#include "models/protocol/describe_topic_partitions.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/metadata.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "models/protocol/partition_reassignments.h"
#include "models/protocol/produce.h"
#include "models/protocol/raft_voters.h"
#include "models/protocol/share_fetch.h"
#include "models/protocol/share_group_messages.h"
#include "models/protocol/share_state_messages.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/transactions.h"

namespace logquake::kafka::injected {

/// Whether the filter selects an entry of a request or response.
template <class Entry>
bool is_about(const Entry& entry, const EntryFilter& selects) {
  if (!selects) return true;
  if constexpr (requires { entry.resource_name; }) {
    return selects(entry.resource_type == ConfigResourceType::topic ? entry.resource_name : "");
  } else if constexpr (requires { entry.topic; }) {
    return selects(entry.topic);
  } else if constexpr (requires { entry.topic_name; }) {
    return selects(entry.topic_name);
  } else if constexpr (requires { entry.name; }) {
    return selects(entry.name);
  } else {
    return selects(entry);
  }
}

template <class Entry>
std::vector<Entry>* list_in(std::vector<Entry>& list) {
  return &list;
}
template <class Entry>
std::vector<Entry>* list_in(std::optional<std::vector<Entry>>& list) {
  return list ? &*list : nullptr;
}

/// The request's list of topics, resources, groups or ids. Null if it is about all, or has no list.
template <class Request>
auto* entries_of(Request& request) {
  if constexpr (requires { request.topic_data; }) {
    return &request.topic_data;
  } else if constexpr (requires { request.topic_names; }) {
    return &request.topic_names;
  } else if constexpr (requires { request.resources; }) {
    return &request.resources;
  } else if constexpr (std::is_same_v<Request, DescribeGroupsRequest>) {
    return &request.groups;
  } else if constexpr (requires { request.groups_names; }) {
    return &request.groups_names;
  } else if constexpr (requires { request.group_ids; }) {
    return &request.group_ids;
  } else if constexpr (requires { request.transactional_ids; }) {
    return &request.transactional_ids;
  } else if constexpr (std::is_same_v<Request, DescribeTopicPartitionsRequest> ||
                       std::is_same_v<Request, AddPartitionsToTxnRequest>) {
    return request.topics.empty() ? nullptr : &request.topics;
  } else if constexpr (std::is_same_v<Request, ElectLeadersRequest>) {
    return list_in(request.topic_partitions);
  } else if constexpr (requires { request.topics; }) {
    return list_in(request.topics);
  } else {
    return static_cast<std::vector<std::string>*>(nullptr);
  }
}

template <class... Requests, class Visitor>
void visit_one_of(const sim::Payload& body, const Visitor& visit) {
  ((body.as<Requests>() != nullptr ? visit(*body.as<Requests>()) : void()), ...);
}

template <class Visitor>
void visit_request(const sim::Payload& body, const Visitor& visit) {
  visit_one_of<
      ProduceRequest, FetchRequest, ListOffsetsRequest, MetadataRequest, OffsetCommitRequest,
      OffsetFetchRequest, FindCoordinatorRequest, JoinGroupRequest, HeartbeatRequest,
      LeaveGroupRequest, SyncGroupRequest, DescribeGroupsRequest, ListGroupsRequest,
      ApiVersionsRequest, CreateTopicsRequest, DeleteTopicsRequest, DeleteRecordsRequest,
      InitProducerIdRequest, OffsetForLeaderEpochRequest, DescribeConfigsRequest,
      AlterConfigsRequest, CreatePartitionsRequest, DeleteGroupsRequest, ElectLeadersRequest,
      IncrementalAlterConfigsRequest, AlterPartitionReassignmentsRequest,
      ListPartitionReassignmentsRequest, OffsetDeleteRequest, DescribeClusterRequest,
      AddPartitionsToTxnRequest, AddOffsetsToTxnRequest, EndTxnRequest, WriteTxnMarkersRequest,
      TxnOffsetCommitRequest, DescribeProducersRequest, DescribeTransactionsRequest,
      ListTransactionsRequest, DescribeLogDirsRequest, DescribeQuorumRequest, AddRaftVoterRequest,
      RemoveRaftVoterRequest, DescribeTopicPartitionsRequest, ConsumerGroupHeartbeatRequest,
      ConsumerGroupDescribeRequest, ShareGroupHeartbeatRequest, ShareGroupDescribeRequest,
      ShareFetchRequest, ShareAcknowledgeRequest, DescribeShareGroupOffsetsRequest,
      AlterShareGroupOffsetsRequest, DeleteShareGroupOffsetsRequest,
      ShareStateRequest<InitializeState>, ShareStateRequest<ReadState>,
      ShareStateRequest<WriteState>, ShareStateRequest<DeleteState>,
      ShareStateRequest<SummarizeState>>(body, visit);
}

}  // namespace logquake::kafka::injected
