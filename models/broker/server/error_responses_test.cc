#include "models/broker/server/error_responses.h"

#include <gtest/gtest.h>

#include <map>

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
#include "models/protocol/wire/frame.h"

namespace logquake::kafka::error_responses_test {
namespace {

template <class... Requests>
std::map<ApiKey, sim::Payload> by_api(Requests... requests) {
  return {{Requests::api_key, sim::Payload(requests)}...};
}

template <class Operation>
ShareStateRequest<Operation> state_request() {
  return {"g", {{{}, {Operation{}}}}};
}

std::map<ApiKey, sim::Payload> one_of_each() {
  return by_api(
      ProduceRequest{.acks = -1, .topic_data = {{"t", {{.index = 0}}}}},
      FetchRequest{.topics = {{"t", {{.partition = 0}}}}},
      ListOffsetsRequest{.topics = {{"t", {{.partition_index = 0}}}}},
      MetadataRequest{std::vector{MetadataRequestTopic{"t"}}},
      OffsetCommitRequest{.topics = {{"t", {{.partition_index = 0}}}}},
      OffsetDeleteRequest{.topics = {{"t", {{.partition_index = 0}}}}},
      DeleteRecordsRequest{.topics = {{"t", {{.partition_index = 0}}}}},
      OffsetForLeaderEpochRequest{.topics = {{"t", {{.partition = 0}}}}},
      AlterPartitionReassignmentsRequest{.topics = {{"t", {{.partition_index = 0}}}}},
      ElectLeadersRequest{.topic_partitions = std::vector{ElectLeadersTopic{"t", {0}}}},
      CreateTopicsRequest{.topics = {{.name = "t"}}},
      CreatePartitionsRequest{.topics = {{.name = "t"}}}, DeleteTopicsRequest{.topic_names = {"t"}},
      DescribeConfigsRequest{.resources = {{.resource_name = "t"}}},
      AlterConfigsRequest{.resources = {{.resource_name = "t"}}},
      IncrementalAlterConfigsRequest{.resources = {{.resource_name = "t"}}},
      DescribeGroupsRequest{.groups = {"g"}}, DeleteGroupsRequest{.groups_names = {"g"}},
      OffsetFetchRequest{}, FindCoordinatorRequest{}, JoinGroupRequest{}, HeartbeatRequest{},
      LeaveGroupRequest{}, SyncGroupRequest{}, ListGroupsRequest{}, ApiVersionsRequest{},
      InitProducerIdRequest{}, ListPartitionReassignmentsRequest{}, DescribeClusterRequest{},
      AddPartitionsToTxnRequest{.topics = {{"t", {0}}}}, AddOffsetsToTxnRequest{}, EndTxnRequest{},
      WriteTxnMarkersRequest{{{.topics = {{"t", {0}}}}}},
      TxnOffsetCommitRequest{.topics = {{"t", {{.partition_index = 0}}}}},
      DescribeProducersRequest{{{"t", {0}}}}, DescribeTransactionsRequest{{"id"}},
      ListTransactionsRequest{}, DescribeLogDirsRequest{},
      DescribeQuorumRequest{{{.topic_name = "t"}}}, DescribeTopicPartitionsRequest{},
      AddRaftVoterRequest{}, RemoveRaftVoterRequest{}, ConsumerGroupHeartbeatRequest{},
      ConsumerGroupDescribeRequest{{"g"}}, ShareGroupHeartbeatRequest{},
      ShareGroupDescribeRequest{{"g"}}, ShareFetchRequest{.topics = {{{}, {{0}}, "t"}}},
      ShareAcknowledgeRequest{.topics = {{{}, {{0}}, "t"}}},
      DescribeShareGroupOffsetsRequest{{{"g"}}}, AlterShareGroupOffsetsRequest{"g", {{"t"}}},
      DeleteShareGroupOffsetsRequest{"g", {{"t"}}}, state_request<InitializeState>(),
      state_request<ReadState>(), state_request<WriteState>(), state_request<DeleteState>(),
      state_request<SummarizeState>());
}

sim::Payload only_reads(const sim::Payload& request) {
  if (request.as<MetadataRequest>() != nullptr) return MetadataResponse{};
  if (request.as<DescribeLogDirsRequest>() != nullptr)
    return DescribeLogDirsResponse{.results = {{.log_dir = "d"}}};
  if (request.as<DescribeTopicPartitionsRequest>() != nullptr)
    return DescribeTopicPartitionsResponse{.topics = {{.name = "t"}}};
  // These two only advance the epoch of their session.
  if (const auto* fetch = request.as<ShareFetchRequest>();
      fetch != nullptr && fetch->max_records == 0)
    return ShareFetchResponse{};
  if (const auto* rest = request.as<ShareAcknowledgeRequest>();
      rest != nullptr && rest->topics.empty())
    return ShareAcknowledgeResponse{};
  EXPECT_NE(request.as<OffsetFetchRequest>(), nullptr) << "a failed request was executed";
  return OffsetFetchResponse{.topics = {{"t", {{.partition_index = 0}}}}};
}

TEST(ErrorResponses, CarryTheErrorInEveryVersionOfEveryClientApi) {
  const auto requests = one_of_each();
  for (const auto& api : api_ranges) {
    if (!api.advertised) continue;
    SCOPED_TRACE(name_of(api.key));
    const RequestFault fault{api.key, ErrorCode::policy_violation};
    EXPECT_TRUE(can_fail(requests.at(api.key), fault));
    for (auto version = api.min; version <= api.max; ++version) {
      const auto bytes = wire::encode_response_as_far_as_it_fits(
          {{}, error_response(requests.at(api.key), version, fault, only_reads)}, api.key, version);
      ASSERT_TRUE(bytes.ok()) << to_string(bytes.error());
      const auto text = to_json(wire::decode_response(*bytes, api.key, version)->body.fields());
      EXPECT_NE(text.find("POLICY_VIOLATION"), std::string::npos) << version << text;
    }
  }
}

TEST(ErrorResponses, ExecuteThePartForOtherTopics) {
  const sim::Payload request = DeleteTopicsRequest{.topic_names = {"a", "b"}};
  RequestFault fault{
      .api = ApiKey::delete_topics, .error = ErrorCode::not_controller, .topic = "a"};
  const auto body = error_response(request, 5, fault, [](const sim::Payload& rest) -> sim::Payload {
    EXPECT_EQ(rest.as<DeleteTopicsRequest>()->topic_names, std::vector<std::string>{"b"});
    return DeleteTopicsResponse{.responses = {{.name = "b"}}};
  });

  std::map<std::string, ErrorCode> errors;
  for (const auto& each : body.as<DeleteTopicsResponse>()->responses)
    errors[each.name] = each.error_code;
  EXPECT_EQ(errors.at("a"), ErrorCode::not_controller);
  EXPECT_EQ(errors.at("b"), ErrorCode::none);
  fault.topic = "c";
  EXPECT_FALSE(can_fail(request, fault));
}

}  // namespace
}  // namespace logquake::kafka::error_responses_test
