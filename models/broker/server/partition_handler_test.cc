// What administrators do to partitions while the cluster runs. Source: K-API-37, K-REP-42,
// K-REP-43.
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/partition_reassignments.h"
#include "sim/network/network.h"

namespace logquake::kafka {
namespace {

using testing::other_than;
using testing::RawClient;
using testing::t0;
using testing::TestCluster;
using testing::with_topic;

using Ids = std::vector<BrokerId>;
constexpr BrokerId b1{1};
constexpr BrokerId b2{2};
constexpr BrokerId b3{3};

/// Topic t with one partition on these brokers.
void create_on(RawClient& client, Ids replicas) {
  while (client.describe("t"), client.controller == no_broker) client.node().sleep_for(1s);
  client.node().sleep_for(5s);  // all brokers are there
  CreateTopicsRequest request;
  request.topics.push_back({.name = "t",
                            .num_partitions = -1,
                            .replication_factor = -1,
                            .assignments = {{.partition_index = 0, .broker_ids = replicas}}});
  ASSERT_EQ(client.call(client.controller, request)->topics.front().error_code, ErrorCode::none);
}

MetadataPartition partition_of(RawClient& client) { return client.describe("t")->partitions[0]; }

/// Asks whoever is the controller until it answers as one.
template <class Request, class CodeOf>
auto ask_controller(RawClient& client, const Request& request, CodeOf code_of) {
  while (true) {
    (void)client.describe("t");
    if (client.controller != no_broker) {
      auto response = client.call(client.controller, request);
      if (response && code_of(*response) != ErrorCode::not_controller) return std::move(*response);
    }
    client.node().sleep_for(500ms);
  }
}

ErrorCode elect(RawClient& client, ElectionType type, const TopicPartition& partition = t0) {
  ElectLeadersRequest request;
  request.election_type = type;
  request.topic_partitions.emplace().push_back({partition.topic, {partition.partition}});
  const auto code_of = [](const ElectLeadersResponse& response) {
    return response.replica_election_results.front().partition_result.front().error_code;
  };
  return code_of(ask_controller(client, request, code_of));
}

ErrorCode reassign(RawClient& client, std::optional<Ids> replicas) {
  AlterPartitionReassignmentsRequest request;
  request.topics.push_back({.name = "t", .partitions = {{0, std::move(replicas)}}});
  const auto response =
      ask_controller(client, request, [](const auto& answer) { return answer.error_code; });
  return response.responses.front().partitions.front().error_code;
}

/// How many topics have partitions on their way.
std::size_t moving(RawClient& client) {
  return ask_controller(client, ListPartitionReassignmentsRequest{},
                        [](const auto& answer) { return answer.error_code; })
      .topics.size();
}

void await_arrival(RawClient& client) {
  for (int round = 0; round < 120 && moving(client) > 0; ++round) client.node().sleep_for(1s);
  EXPECT_EQ(moving(client), 0U);
  client.node().sleep_for(1s);
}

// ---- more partitions ----

TEST(MorePartitions, ServeAsSoonAsTheAnswerIsThere) {  // K-OPS-10, K-OPS-11
  with_topic([](RawClient& client, BrokerId) {
    CreatePartitionsRequest request;
    request.timeout_ms = 10'000;
    request.topics.push_back({.name = "t", .count = 3});
    EXPECT_EQ(client.call(other_than(client.controller), request)->results.front().error_code,
              ErrorCode::not_controller);

    EXPECT_EQ(client.call(client.controller, request)->results.front().error_code, ErrorCode::none);

    EXPECT_EQ(client.produce({"t", 2}, {"new"}), Offset(0));
    EXPECT_EQ(client.describe("t")->partitions.size(), 3U);
    EXPECT_EQ(client.call(client.controller, request)->results.front().error_message,
              "Topic already has 3 partitions.");
    request.topics.front().name = "nowhere";
    EXPECT_EQ(client.call(client.controller, request)->results.front().error_code,
              ErrorCode::unknown_topic_or_partition);
  });
}

// ---- elections ----

// K-OPS-30, K-OPS-31.
TEST(ElectionByHand, GivesThePreferredReplicaItsPlaceBack) {  // K-REP-42
  TestCluster cluster({}, 3, {{"auto.leader.rebalance.enable", "false"}});
  cluster.run([&](RawClient& client) {
    create_on(client, {b2, b3, b1});
    EXPECT_EQ(client.leader_of(t0), b2);
    EXPECT_EQ(elect(client, ElectionType::preferred), ErrorCode::election_not_needed);
    EXPECT_EQ(elect(client, ElectionType::unclean), ErrorCode::election_not_needed);
    EXPECT_EQ(elect(client, ElectionType::preferred, {"nowhere", 0}),
              ErrorCode::unknown_topic_or_partition);

    cluster.stop(b2);
    client.node().sleep_for(2s);
    EXPECT_EQ(client.leader_of(t0), b3);
    EXPECT_EQ(elect(client, ElectionType::preferred), ErrorCode::preferred_leader_not_available);
    client.node().sleep_for(40s);  // it is back, and in sync
    EXPECT_EQ(client.leader_of(t0), b3);

    EXPECT_EQ(elect(client, ElectionType::preferred), ErrorCode::none);
    EXPECT_EQ(client.leader_of(t0), b2);
    EXPECT_EQ(client.produce(t0, {"a"}), Offset(0));
  });
}

// ---- partitions that move ----

TEST(MovingPartition, TakesItsRecordsAlong) {  // K-REP-43, K-OPS-20 to 26
  TestCluster cluster;
  std::vector<std::string> deleted;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* gone = event.as<ReplicaDeleted>()) deleted.push_back(gone->sentence());
  });
  cluster.run([&](RawClient& client) {
    create_on(client, {b1});
    client.produce(t0, {"a", "b"});

    EXPECT_EQ(reassign(client, Ids{b2, b3}), ErrorCode::none);
    await_arrival(client);

    EXPECT_EQ(partition_of(client).replica_nodes, (Ids{b2, b3}));
    EXPECT_EQ(client.leader_of(t0), b2);
    EXPECT_EQ(client.produce_at(b1, t0, {"c"}).error_code, ErrorCode::not_leader_or_follower);
    EXPECT_EQ(client.produce(t0, {"c"}), Offset(2));
    EXPECT_EQ(client.read_all(t0), (std::vector<std::string>{"a", "b", "c"}));
    EXPECT_EQ(deleted.size(), 1U);
  });
}

TEST(MovingPartition, GoesOnUnderAnotherController) {
  TestCluster cluster;
  cluster.run([&](RawClient& client) {
    create_on(client, {b1});
    client.produce(t0, {"a"});
    const auto old = client.controller;
    const auto target = old == b2 ? b3 : b2;
    auto& simulation = cluster.simulation;
    const auto newcomer = simulation.node(format("broker-{}", target)).id();
    EXPECT_EQ(reassign(client, Ids{target}), ErrorCode::none);
    simulation.pause(newcomer);
    EXPECT_EQ(moving(client), 1U);

    cluster.stop(old);
    client.node().sleep_for(40s);
    EXPECT_EQ(moving(client), 1U) << "the next one knows of it";
    simulation.resume(newcomer);
    await_arrival(client);

    EXPECT_EQ(partition_of(client).replica_nodes, Ids{target});
    EXPECT_EQ(client.read_all(t0), std::vector<std::string>{"a"});
  });
}

TEST(MovingPartition, CanBeTakenBack) {
  TestCluster cluster;
  cluster.run([&](RawClient& client) {
    create_on(client, {b1});
    client.produce(t0, {"a"});
    EXPECT_EQ(reassign(client, std::nullopt), ErrorCode::no_reassignment_in_progress);
    const auto target = client.controller == b3 ? b2 : b3;
    auto& simulation = cluster.simulation;  // it cannot fetch anything
    simulation.network().drop(simulation.node(format("broker-{}", target)).id(),
                              simulation.node("broker-1").id());
    EXPECT_EQ(reassign(client, Ids{target}), ErrorCode::none);
    EXPECT_EQ(moving(client), 1U);

    EXPECT_EQ(reassign(client, std::nullopt), ErrorCode::none);

    EXPECT_EQ(moving(client), 0U);
    client.node().sleep_for(1s);
    EXPECT_EQ(partition_of(client).replica_nodes, Ids{b1});
    EXPECT_EQ(client.produce(t0, {"b"}), Offset(1));
  });
}

TEST(MovingPartition, GoesOnlyWhereItCan) {
  with_topic([](RawClient& client, BrokerId) {
    EXPECT_EQ(reassign(client, Ids{b1, BrokerId(9)}), ErrorCode::invalid_replica_assignment);
    EXPECT_EQ(reassign(client, Ids{b1, b1}), ErrorCode::invalid_replica_assignment);
    EXPECT_EQ(reassign(client, Ids{}), ErrorCode::invalid_replica_assignment);
  });
}

}  // namespace
}  // namespace logquake::kafka
