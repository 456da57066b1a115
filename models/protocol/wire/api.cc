#include "models/protocol/wire/api.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/protocol/acls.h"
#include "models/protocol/admin.h"
#include "models/protocol/allocate_producer_ids.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/alter_partition.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/client_quotas.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/control.h"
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
#include "models/protocol/sasl.h"
#include "models/protocol/share_fetch.h"
#include "models/protocol/share_group_messages.h"
#include "models/protocol/share_state_messages.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/transactions.h"

namespace logquake::kafka::wire {
namespace {

template <class Message>
constexpr BodyCodec codec_of() {
  return {[](const sim::Payload& body) { return body.as<Message>() != nullptr; },
          [](const sim::Payload& body, FieldWriter& out) { out.structure(*body.as<Message>()); },
          [](FieldReader& in) {
            Message message;
            in.structure(message);
            return sim::Payload(std::move(message));
          },
          [](const sim::Payload& one, const sim::Payload& other) {
            return *one.as<Message>() == *other.as<Message>();
          }};
}

template <class Request>
constexpr Api spoken(std::int16_t newest, std::int16_t flexible) {
  return {Request::api_key, newest, flexible, codec_of<Request>(),
          codec_of<typename Request::Response>()};
}

// Sorted by key.
constexpr std::array apis{
    spoken<ProduceRequest>(13, 9),
    spoken<FetchRequest>(18, 12),
    spoken<ListOffsetsRequest>(11, 6),
    spoken<MetadataRequest>(13, 9),
    spoken<LeaderAndIsrRequest>(7, 4),
    spoken<StopReplicaRequest>(4, 2),
    spoken<UpdateMetadataRequest>(8, 6),
    spoken<ControlledShutdownRequest>(3, 3),
    spoken<OffsetCommitRequest>(10, 8),
    spoken<OffsetFetchRequest>(10, 6),
    spoken<FindCoordinatorRequest>(6, 3),
    spoken<JoinGroupRequest>(9, 6),
    spoken<HeartbeatRequest>(4, 4),
    spoken<LeaveGroupRequest>(5, 4),
    spoken<SyncGroupRequest>(5, 4),
    spoken<DescribeGroupsRequest>(6, 5),
    spoken<ListGroupsRequest>(5, 3),
    spoken<SaslHandshakeRequest>(1, 2),
    spoken<ApiVersionsRequest>(4, 3),
    spoken<CreateTopicsRequest>(7, 5),
    spoken<DeleteTopicsRequest>(6, 4),
    spoken<DeleteRecordsRequest>(2, 2),
    spoken<InitProducerIdRequest>(5, 2),
    spoken<OffsetForLeaderEpochRequest>(4, 4),
    spoken<AddPartitionsToTxnRequest>(5, 3),
    spoken<AddOffsetsToTxnRequest>(4, 3),
    spoken<EndTxnRequest>(5, 3),
    spoken<WriteTxnMarkersRequest>(2, 1),
    spoken<TxnOffsetCommitRequest>(5, 3),
    spoken<DescribeAclsRequest>(3, 2),
    spoken<CreateAclsRequest>(3, 2),
    spoken<DeleteAclsRequest>(3, 2),
    spoken<DescribeConfigsRequest>(4, 4),
    spoken<AlterConfigsRequest>(2, 2),
    spoken<DescribeLogDirsRequest>(5, 2),
    spoken<SaslAuthenticateRequest>(2, 2),
    spoken<CreatePartitionsRequest>(3, 2),
    spoken<DeleteGroupsRequest>(2, 2),
    spoken<ElectLeadersRequest>(2, 2),
    spoken<IncrementalAlterConfigsRequest>(1, 1),
    spoken<AlterPartitionReassignmentsRequest>(1, 0),
    spoken<ListPartitionReassignmentsRequest>(0, 0),
    spoken<OffsetDeleteRequest>(0, 1),
    spoken<DescribeClientQuotasRequest>(1, 1),
    spoken<DescribeUserScramCredentialsRequest>(0, 0),
    spoken<AlterUserScramCredentialsRequest>(0, 0),
    spoken<DescribeQuorumRequest>(2, 0),
    spoken<AlterPartitionRequest>(3, 0),
    spoken<DescribeClusterRequest>(2, 0),
    spoken<DescribeProducersRequest>(0, 0),
    spoken<DescribeTransactionsRequest>(0, 0),
    spoken<ListTransactionsRequest>(2, 0),
    spoken<AllocateProducerIdsRequest>(0, 0),
    spoken<ConsumerGroupHeartbeatRequest>(1, 0),
    spoken<ConsumerGroupDescribeRequest>(1, 0),
    spoken<DescribeTopicPartitionsRequest>(0, 0),
    spoken<ShareGroupHeartbeatRequest>(1, 0),
    spoken<ShareGroupDescribeRequest>(1, 0),
    spoken<ShareFetchRequest>(2, 0),
    spoken<ShareAcknowledgeRequest>(2, 0),
    spoken<AddRaftVoterRequest>(1, 0),
    spoken<RemoveRaftVoterRequest>(0, 0),
    spoken<ShareStateRequest<InitializeState>>(0, 0),
    spoken<ShareStateRequest<ReadState>>(0, 0),
    spoken<ShareStateRequest<WriteState>>(1, 0),
    spoken<ShareStateRequest<DeleteState>>(0, 0),
    spoken<ShareStateRequest<SummarizeState>>(1, 0),
    spoken<DescribeShareGroupOffsetsRequest>(1, 0),
    spoken<AlterShareGroupOffsetsRequest>(0, 0),
    spoken<DeleteShareGroupOffsetsRequest>(0, 0),
};

}  // namespace

const Api* api_of(ApiKey key) {
  const auto* const found = std::ranges::lower_bound(apis, key, {}, &Api::key);
  return found == apis.end() || found->key != key ? nullptr : found;
}

const Api* api_answering_with(const sim::Payload& body) {
  const auto* const found =
      std::ranges::find_if(apis, [&](const Api& api) { return api.response.holds(body); });
  return found == apis.end() ? nullptr : found;
}

}  // namespace logquake::kafka::wire
