// What a connection to a broker is like, and what stands in answers that have little to say.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/describe_cluster.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/internal_topics.h"
#include "sim/network/network.h"

namespace logquake::kafka::broker_connection_test {
namespace {

using testing::RawClient;
using testing::t0;
using testing::TestCluster;
using testing::with_topic;

BrokerId coordinator_of_g(RawClient& client) {
  FindCoordinatorRequest who;
  who.key = "g";
  (void)client.call(BrokerId(1), who);  // makes the topic
  client.node().sleep_for(5s);
  return client.call(BrokerId(1), who)->node_id;
}

TEST(BrokerConnection, ServesOneRequestAtATime) {  // K-WIRE-7
  with_topic([](RawClient& client, BrokerId leader) {
    FetchRequest waits;
    waits.max_wait_ms = 5000;
    waits.min_bytes = 1;
    waits.topics.push_back({.topic = "t", .partitions = {{.partition_max_bytes = 100}}});
    waits.topics[0].partitions[0].fetch_offset = Offset(0);
    ASSERT_TRUE(client.channel(leader).connect());
    const auto began = client.node().now();
    ASSERT_TRUE(client.channel(leader).send(waits));

    EXPECT_TRUE(client.call(leader, ApiVersionsRequest{}));

    EXPECT_GE(client.node().now() - began, 5s);
  });
}

TEST(BrokerConnection, TakesAnyRequestFirstAndEndsWhenItIsIdle) {  // K-WIRE-11, K-WIRE-12
  with_topic([](RawClient& client, BrokerId leader) {
    RawClient fresh(client.node(), 3);
    EXPECT_EQ(fresh.produce_at(leader, t0, {"a"}).error_code, ErrorCode::none);

    client.node().sleep_for(9min);
    EXPECT_TRUE(fresh.call(leader, ApiVersionsRequest{}));
    client.node().sleep_for(11min);

    EXPECT_TRUE(fresh.call(leader, ApiVersionsRequest{}).is(logquake::ErrorCode::closed));
  });
}

TEST(BrokerAnswers, RefuseRecordsForAnInternalTopic) {  // K-LOG-16
  with_topic([](RawClient& client, BrokerId) {
    (void)coordinator_of_g(client);
    const TopicPartition offsets{std::string(offsets_topic), 0};

    EXPECT_EQ(client.produce_at(client.leader_of(offsets), offsets, {"a"}).error_code,
              ErrorCode::invalid_topic_exception);
  });
}

TEST(BrokerAnswers, ThrottleNobodyAndNameNoRights) {  // K-API-0c, K-API-0d
  with_topic([](RawClient& client, BrokerId leader) {
    const auto answer = client.call(leader, MetadataRequest{});

    EXPECT_EQ(answer->throttle_time_ms, 0);
    EXPECT_EQ(answer->cluster_authorized_operations, -2147483647 - 1);
    EXPECT_EQ(answer->topics.at(0).topic_authorized_operations, -2147483647 - 1);
  });
}

TEST(BrokerAnswers, TellTheReplicasOfAPartitionWithoutALeader) {  // K-API-3d
  TestCluster cluster;
  cluster.run([&](RawClient& client) {
    client.node().sleep_for(10s);
    client.create("t", 1, 1);
    const auto only = client.leader_of(t0);
    cluster.simulation.crash_process(cluster.simulation.node(format("broker-{}", only)).id());
    client.node().sleep_for(30s);

    const auto partition = client.describe("t")->partitions.at(0);

    EXPECT_EQ(partition.error_code, ErrorCode::leader_not_available);
    EXPECT_EQ(partition.leader_id, no_broker);
    EXPECT_EQ(partition.leader_epoch, LeaderEpoch(1));
    EXPECT_EQ(partition.replica_nodes, std::vector{only});
    EXPECT_EQ(partition.isr_nodes, std::vector{only});
    EXPECT_EQ(partition.offline_replicas, std::vector{only});
  });
}

TEST(BrokerAnswers, CallAnUnknownOffsetNoError) {  // K-API-9, K-API-9b
  with_topic([](RawClient& client, BrokerId) {
    OffsetFetchRequest request;
    request.group_id = "g";
    request.topics.emplace().push_back({"t", {0}});

    const auto answer = client.call(coordinator_of_g(client), request);

    const auto& partition = answer->topics.at(0).partitions.at(0);
    EXPECT_EQ(partition.error_code, ErrorCode::none);
    EXPECT_EQ(partition.committed_offset, Offset(-1));
    EXPECT_EQ(partition.committed_leader_epoch, LeaderEpoch(-1));
    EXPECT_EQ(partition.metadata, "");
  });
}

TEST(BrokerAnswers, GiveAJoinThatFailsItsOwnIdAndNothingElse) {  // K-API-11b
  with_topic([](RawClient& client, BrokerId) {
    const JoinGroupRequest request{.group_id = "g",
                                   .session_timeout_ms = 10'000,
                                   .rebalance_timeout_ms = 10'000,
                                   .member_id = "stranger",
                                   .protocol_type = "consumer",
                                   .protocols = {{.name = "range"}}};

    const auto answer = client.call(coordinator_of_g(client), request);

    EXPECT_EQ(answer->error_code, ErrorCode::unknown_member_id);
    EXPECT_EQ(answer->generation_id, Generation(-1));
    EXPECT_EQ(answer->member_id, "stranger");
    EXPECT_EQ(answer->protocol_name, std::nullopt);
    EXPECT_EQ(answer->leader, "");
    EXPECT_TRUE(answer->members.empty());
  });
}

TEST(BrokerAnswers, ThatTimeOutLeaveTheRecordInTheLog) {  // K-REP-27
  TestCluster cluster;
  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    const auto leader = client.leader_of(t0);
    auto& simulation = cluster.simulation;
    client.node().sleep_for(5s);
    const auto follower = simulation.node(format("broker-{}", testing::other_than(leader))).id();
    simulation.network().stall(follower, simulation.node(format("broker-{}", leader)).id());

    EXPECT_EQ(client.produce_at(leader, t0, {"a"}, -1, 2s).error_code,
              ErrorCode::request_timed_out);

    simulation.network().heal_all();
    client.node().sleep_for(2s);
    EXPECT_EQ(client.read_all(t0), std::vector<std::string>{"a"});
  });
}

TEST(BrokerAnswers, DescribeTheClusterAsMetadataDoes) {  // K-API-60
  with_topic([](RawClient& client, BrokerId leader) {
    const auto metadata = client.call(leader, MetadataRequest{});
    const auto described = client.call(leader, DescribeClusterRequest{});
    EXPECT_EQ(described->cluster_id, metadata->cluster_id);
    EXPECT_EQ(described->controller_id, metadata->controller_id);
    ASSERT_EQ(described->brokers.size(), 3U);
    EXPECT_EQ(described->brokers[1], (DescribeClusterBroker{BrokerId(2), "broker-2", 9092}));

    const auto error_of = [&](EndpointType type) {
      return client.call(leader, DescribeClusterRequest{.endpoint_type = type})->error_code;
    };
    EXPECT_EQ(error_of(EndpointType::controllers), ErrorCode::mismatched_endpoint_type);
    EXPECT_EQ(error_of(EndpointType{3}), ErrorCode::unsupported_endpoint_type);
  });
}

TEST(BrokerAnswers, AdvertiseTheVersionsByWhichLibrdkafkaTellsFeatures) {  // K-API-0a, K-API-18b
  with_topic([](RawClient& client, BrokerId leader) {
    const auto answer = client.call(leader, ApiVersionsRequest{});
    const std::vector<std::pair<ApiKey, int>> needed{
        {ApiKey::produce, 3},          {ApiKey::fetch, 4},
        {ApiKey::produce, 7},          {ApiKey::fetch, 10},
        {ApiKey::init_producer_id, 0}, {ApiKey::find_coordinator, 0},
        {ApiKey::offset_commit, 2},    {ApiKey::offset_fetch, 1},
        {ApiKey::join_group, 0},       {ApiKey::sync_group, 0},
        {ApiKey::heartbeat, 0}};
    for (const auto& [key, version] : needed) {
      const auto range = std::ranges::find(answer->api_keys, key, &ApiVersionRange::api_key);
      ASSERT_NE(range, answer->api_keys.end());
      EXPECT_LE(range->min_version, version) << static_cast<int>(key);
      EXPECT_GE(range->max_version, version) << static_cast<int>(key);
    }
    EXPECT_TRUE(answer->finalized_features.empty());
    EXPECT_FALSE(answer->zk_migration_ready);
  });
}

TEST(BrokerAnswers, ListAbortedTransactionsForThoseAloneWhoReadCommitted) {  // K-API-1g, K-LOG-8
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"a"});
    FetchRequest request;
    request.isolation_level = IsolationLevel::read_committed;
    request.topics.push_back(
        {.topic = "t", .partitions = {{.fetch_offset = Offset(0), .partition_max_bytes = 100}}});

    const auto committed = client.call(leader, request)->responses.at(0).partitions.at(0);

    EXPECT_EQ(committed.high_watermark, Offset(1));
    EXPECT_EQ(committed.last_stable_offset, Offset(1));
    EXPECT_EQ(committed.log_start_offset, Offset(0));
    EXPECT_EQ(committed.aborted_transactions, std::vector<AbortedTransaction>{});
    EXPECT_FALSE(client.fetch_at(leader, t0, Offset(0)).aborted_transactions);
    const auto batch = wire::read_header(committed.records.view());
    EXPECT_EQ(batch->producer_id, ProducerId(-1));
    EXPECT_EQ(batch->producer_epoch, ProducerEpoch(-1));
    EXPECT_EQ(batch->base_sequence, -1);
  });
}

TEST(BrokerAnswers, RefuseAFetchPartitionByPartition) {  // K-API-1i
  with_topic([](RawClient& client, BrokerId leader) {
    FetchRequest request;
    request.topics.push_back({.topic = "t",
                              .partitions = {{.partition = 0, .fetch_offset = Offset(5)},
                                             {.partition = 1, .fetch_offset = Offset(0)}}});

    const auto answer = client.call(leader, request);

    EXPECT_EQ(answer->error_code, ErrorCode::none);
    const auto& results = answer->responses.at(0).partitions;
    EXPECT_EQ(results.at(0).error_code, ErrorCode::offset_out_of_range);
    EXPECT_EQ(results.at(1).error_code, ErrorCode::unknown_topic_or_partition);
  });
}

}  // namespace
}  // namespace logquake::kafka::broker_connection_test
