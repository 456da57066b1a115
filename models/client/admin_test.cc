#include "models/client/admin.h"

#include <gtest/gtest.h>

#include "models/client/fake_broker.h"
#include "models/protocol/admin.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/partition_reassignments.h"

namespace logquake::kafka::admin_test {
namespace {

const Config settings{{"bootstrap.servers", "broker-1:9092"}};

TEST(Admin, CreatesATopicAtTheController) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation, 2);
  std::vector<CreateTopicsRequest> requests;
  cluster.on<CreateTopicsRequest>([&](const CreateTopicsRequest& request, BrokerId broker) {
    EXPECT_EQ(broker, BrokerId{1});
    requests.push_back(request);
    const auto code = requests.size() == 1 ? ErrorCode::not_controller : ErrorCode::none;
    return CreateTopicsResponse{0, {{request.topics[0].name, {}, code, {}}}};
  });
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    EXPECT_TRUE(admin.create_topic({"t", 3, 2, {{"min.insync.replicas", "2"}}}).ok());
  });

  ASSERT_EQ(requests.size(), 2U) << "NOT_CONTROLLER is tried again";
  EXPECT_EQ(requests[1].topics[0].num_partitions, 3);
  EXPECT_EQ(requests[1].topics[0].configs[0].name, "min.insync.replicas");
}

TEST(Admin, TellsWhyATopicCannotBe) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation);
  cluster.on<CreateTopicsRequest>([&](const CreateTopicsRequest& request, BrokerId) {
    return CreateTopicsResponse{0,
                                {{request.topics[0].name,
                                  {},
                                  ErrorCode::topic_already_exists,
                                  "Topic 't' already exists."}}};
  });
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    EXPECT_EQ(to_string(admin.create_topic({"t"}).error()),
              "TOPIC_ALREADY_EXISTS: Topic 't' already exists.");
    EXPECT_TRUE(admin.describe_topic("t").is(ErrorCode::unknown_topic_or_partition));
  });
}

TEST(Admin, ListsAndDescribes) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation, 2);
  cluster.topics["b"] = {{BrokerId{2}, LeaderEpoch{4}}};
  cluster.topics["a"] = {{BrokerId{1}, LeaderEpoch{0}}};
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    EXPECT_EQ(admin.list_topics().value(), (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(admin.describe_topic("b").value().partitions[0].leader_epoch, LeaderEpoch{4});
    EXPECT_EQ(admin.brokers().value().size(), 2U);
  });
}

TEST(Admin, GivesUpAfterTheApiTimeout) {
  sim::Simulation simulation;
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    const auto before = node.now();

    EXPECT_TRUE(admin.list_topics().is(ErrorCode::request_timed_out));

    EXPECT_LE(node.now() - before, 60s);
  });
}

TEST(Admin, ChangesAndTakesBackSettings) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation, 2);
  std::vector<std::pair<BrokerId, IncrementalAlterConfigsRequest>> asked;
  cluster.on<IncrementalAlterConfigsRequest>(
      [&](const IncrementalAlterConfigsRequest& request, BrokerId broker) {
        asked.emplace_back(broker, request);
        return IncrementalAlterConfigsResponse{0, {{}}};
      });
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    EXPECT_TRUE(
        admin.alter_topic_configs("t", {{"retention.ms", "1"}, {"segment.bytes", std::nullopt}})
            .ok());
    EXPECT_TRUE(admin.alter_broker_configs(BrokerId{2}, {{"log.retention.ms", "1"}}).ok());
  });

  ASSERT_EQ(asked.size(), 2U);
  const auto& configs = asked[0].second.resources[0].configs;
  EXPECT_EQ(configs[0].config_operation, ConfigOperation::set);
  EXPECT_EQ(configs[1].config_operation, ConfigOperation::remove);
  EXPECT_EQ(asked[1].first, BrokerId{2}) << "only the broker itself can be asked";
  EXPECT_EQ(asked[1].second.resources[0].resource_name, "2");
}

TEST(Admin, AsksTheLeaderToDeleteRecords) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation, 2);
  cluster.topics["t"] = {{BrokerId{2}, LeaderEpoch{4}}};
  cluster.on<DeleteRecordsRequest>([&](const DeleteRecordsRequest& request, BrokerId broker) {
    EXPECT_EQ(broker, BrokerId{2});
    const auto offset = request.topics[0].partitions[0].offset;
    return DeleteRecordsResponse{0, {{"t", {{0, offset, ErrorCode::none}}}}};
  });
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    EXPECT_EQ(admin.delete_records({"t", 0}, Offset{7}).value(), Offset{7});
    EXPECT_TRUE(
        admin.delete_records({"u", 0}, Offset{7}).is(ErrorCode::unknown_topic_or_partition));
  });
}

TEST(Admin, TellsWhichPartitionsMove) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation, 2);
  cluster.on<ListPartitionReassignmentsRequest>(
      [&](const ListPartitionReassignmentsRequest&, BrokerId broker) {
        ListPartitionReassignmentsResponse response;
        EXPECT_EQ(broker, BrokerId{1}) << "only the controller knows";
        response.topics.push_back({"t", {{0, {BrokerId{2}, BrokerId{1}}, {BrokerId{2}}, {}}}});
        return response;
      });
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    const auto moving = admin.list_reassignments().value();
    ASSERT_EQ(moving.size(), 1U);
    EXPECT_EQ(to_string(moving[0].partition), "t-0");
    EXPECT_EQ(moving[0].adding, std::vector{BrokerId{2}});
  });
}

// K-OPS-75.
TEST(Admin, AsksTheCoordinatorToDeleteGroupsAndTheirOffsets) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation, 2);
  cluster.on<FindCoordinatorRequest>([&](const FindCoordinatorRequest& request, BrokerId) {
    EXPECT_EQ(request.key, "g");
    FindCoordinatorResponse response;
    response.node_id = BrokerId{2};
    return response;
  });
  cluster.on<DeleteGroupsRequest>([&](const DeleteGroupsRequest& request, BrokerId broker) {
    EXPECT_EQ(broker, BrokerId{2});
    return DeleteGroupsResponse{0, {{request.groups_names[0], ErrorCode::non_empty_group}}};
  });
  cluster.on<OffsetDeleteRequest>([&](const OffsetDeleteRequest& request, BrokerId broker) {
    EXPECT_EQ(broker, BrokerId{2});
    OffsetDeleteResponse response;
    response.topics.push_back({request.topics[0].name, {{0, ErrorCode::none}}});
    return response;
  });
  run_client(simulation, [&](sim::Node& node) {
    auto admin = Admin::create(node, settings).value();
    EXPECT_TRUE(admin.delete_group("g").is(ErrorCode::non_empty_group));
    EXPECT_TRUE(admin.delete_group_offset("g", {"t", 0}).ok());
  });
}

}  // namespace
}  // namespace logquake::kafka::admin_test
