// Topics as administrators make, delete and describe them. Source: K-API-19, 20, 32.
#include <gtest/gtest.h>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/create_partitions.h"

namespace logquake::kafka {
namespace {

using testing::other_than;
using testing::RawClient;
using testing::t0;
using testing::TestCluster;
using testing::with_topic;

// K-API-3c.
TEST(BrokerAdmin, CreatesATopicThatIsAskedFor) {
  TestCluster cluster({}, 3, {{"num.partitions", "2"}, {"default.replication.factor", "3"}});

  cluster.run([](RawClient& client) {
    while (!client.describe("t") || client.controller == no_broker) client.node().sleep_for(1s);
    const auto first = client.describe("asked-for", true);
    EXPECT_EQ(first->error_code, ErrorCode::leader_not_available);
    EXPECT_NE(client.leader_of({"asked-for", 1}), no_broker);
    EXPECT_EQ(client.describe("asked-for")->partitions[1].replica_nodes.size(), 3U);
    EXPECT_EQ(client.describe("a b", true)->error_code, ErrorCode::invalid_topic_exception);
    EXPECT_EQ(client.describe("not-asked-for")->error_code, ErrorCode::unknown_topic_or_partition);
  });
}

// K-OFS-1.
TEST(BrokerAdmin, MakesInternalTopicsAsTheirOwnSettingsSay) {
  TestCluster cluster({}, 3, {{"transaction.state.log.num.partitions", "4"}});

  cluster.run([](RawClient& client) {
    client.create("t", 1, 3);  // all brokers are there
    (void)client.describe("__transaction_state", true);
    EXPECT_NE(client.leader_of({"__transaction_state", 3}), no_broker);
    const auto made = client.describe("__transaction_state");
    EXPECT_EQ(made->partitions.size(), 4U);
    EXPECT_EQ(made->partitions[0].replica_nodes.size(), 3U);
    DescribeConfigsRequest request;
    request.resources.push_back({.resource_type = ConfigResourceType::topic,
                                 .resource_name = "__transaction_state",
                                 .configuration_keys = std::vector<std::string>{"cleanup.policy"}});
    EXPECT_EQ(client.call(BrokerId(1), request)->results.front().configs.front().value, "compact");
  });
}

TEST(BrokerAdmin, RefusesToCreateWhatCannotBe) {
  with_topic([](RawClient& client, BrokerId leader) {
    const auto create = [&](BrokerId broker, CreatableTopic topic) {
      CreateTopicsRequest request;
      request.topics.push_back(std::move(topic));
      return client.call(broker, std::move(request))->topics.front().error_code;
    };
    (void)leader;
    (void)client.describe("t");
    const BrokerId controller = client.controller;
    const auto named = [](std::string name, std::int32_t partitions, std::int16_t replicas) {
      return CreatableTopic{.name = std::move(name),
                            .num_partitions = partitions,
                            .replication_factor = replicas,
                            .assignments = {},
                            .configs = {}};
    };
    EXPECT_EQ(create(other_than(controller), named("u", 1, 1)), ErrorCode::not_controller);
    EXPECT_EQ(create(controller, named("t", 1, 1)), ErrorCode::topic_already_exists);
    EXPECT_EQ(create(controller, named("a/b", 1, 1)), ErrorCode::invalid_topic_exception);
    EXPECT_EQ(create(controller, named("..", 1, 1)), ErrorCode::invalid_topic_exception);
    EXPECT_EQ(create(controller, named("u", 0, 1)), ErrorCode::invalid_partitions);
    EXPECT_EQ(create(controller, named("u", 1, 4)), ErrorCode::invalid_replication_factor);
    auto odd = named("u", 1, 1);
    odd.configs.push_back({"no.such.setting", "1"});
    EXPECT_EQ(create(controller, odd), ErrorCode::invalid_config);
    auto placed = named("u", -1, -1);
    placed.assignments.push_back({.partition_index = 0, .broker_ids = {BrokerId(1), BrokerId(7)}});
    placed.name = "with-a-stranger";
    EXPECT_EQ(create(controller, placed), ErrorCode::none) << "broker 7 may come";
    placed.name = "u";
    placed.assignments[0].broker_ids = {BrokerId(1), BrokerId(1)};
    EXPECT_EQ(create(controller, placed), ErrorCode::invalid_replica_assignment);
    placed.assignments[0].broker_ids = {BrokerId(2), BrokerId(1)};
    EXPECT_EQ(create(controller, placed), ErrorCode::none);
    EXPECT_EQ(client.leader_of({"u", 0}), BrokerId(2));
    EXPECT_EQ(create(controller, named("v.w", 1, 1)), ErrorCode::none);
    EXPECT_EQ(create(controller, named("v_w", 1, 1)), ErrorCode::invalid_topic_exception);
  });
}

TEST(BrokerAdmin, DeletesATopicAndLetsItBeCreatedAnew) {
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"old"});
    (void)leader;
    DeleteTopicsRequest request;
    request.topic_names = {"t"};
    request.timeout_ms = 10'000;

    const auto response = client.call(client.controller, std::move(request));

    EXPECT_EQ(response->responses.front().error_code, ErrorCode::none);
    client.node().sleep_for(2s);
    EXPECT_EQ(client.describe("t")->error_code, ErrorCode::unknown_topic_or_partition);
    client.create("t", 1, 3);
    EXPECT_EQ(client.produce(t0, {"new"}), Offset(0));
    EXPECT_EQ(client.read_all(t0), std::vector<std::string>{"new"});
  });
}

TEST(BrokerAdmin, DescribesSettingsAndWhereTheyComeFrom) {
  TestCluster cluster({}, 1);

  cluster.run([](RawClient& client) {
    client.create("t", 1, 1, {{"retention.ms", "60000"}});
    DescribeConfigsRequest request;
    request.resources.push_back(
        {.resource_type = ConfigResourceType::topic,
         .resource_name = "t",
         .configuration_keys = std::vector<std::string>{"retention.ms", "cleanup.policy"}});

    const auto response = client.call(BrokerId(1), std::move(request));

    const auto& configs = response->results.front().configs;
    ASSERT_EQ(configs.size(), 2U);
    EXPECT_EQ(configs[0].value, "delete");
    EXPECT_EQ(configs[0].config_source, 5);
    EXPECT_EQ(configs[1].value, "60000");
    EXPECT_EQ(configs[1].config_source, 1);
    const auto describe_broker = [&](std::string name) {
      DescribeConfigsRequest broker;
      broker.resources.push_back(
          {.resource_type = ConfigResourceType::broker, .resource_name = std::move(name)});
      return client.call(BrokerId(1), std::move(broker))->results.front();
    };
    EXPECT_FALSE(describe_broker("1").configs.empty());
    EXPECT_EQ(describe_broker("2").error_code, ErrorCode::invalid_request);
    const auto of_all = describe_broker("");
    EXPECT_EQ(of_all.error_code, ErrorCode::none) << "what was set dynamically for all: nothing";
    EXPECT_TRUE(of_all.configs.empty());
  });
}

TEST(BrokerAdmin, RefusesATopicThatDoesNotFitInAZnode) {
  CreatableTopic verbose{.name = "a",
                         .configs = {{"retention.ms", std::string(1'100'000, ' ') + "1"}}};
  CreatableTopic wide{.name = "b"};
  std::vector<BrokerId> replicas;
  for (int id = 0; id < 100; ++id) replicas.emplace_back(1'000'000'000 + id);
  for (int index = 0; index < 1000; ++index) wide.assignments.push_back({index, replicas});
  TestCluster cluster({}, 1);

  cluster.run([&](RawClient& client) {
    client.create("t", 1, 1);
    const auto refused =
        client.call(client.controller, CreateTopicsRequest{.topics = {verbose, wide}})->topics;

    EXPECT_EQ(refused.at(0).error_code, ErrorCode::invalid_config);
    EXPECT_EQ(refused.at(1).error_code, ErrorCode::invalid_replica_assignment);
    for (const auto& topic : refused)
      EXPECT_TRUE(topic.error_message.value_or("").starts_with("This needs a znode")) << topic.name;
  });
}

TEST(BrokerAdmin, RefusesMorePartitionsThanTheLimit) {
  TestCluster cluster({}, 3, {{"num.partitions", "6000"}});

  cluster.run([](RawClient& client) {
    client.create("t", 1, 3);
    client.create("u", 1, 3);
    (void)client.describe("t");
    const auto create = [&](std::vector<CreatableTopic> topics) {
      CreateTopicsRequest request;
      request.topics = std::move(topics);
      return client.call(client.controller, std::move(request))->topics.front().error_code;
    };
    const auto grow = [&](std::vector<CreatePartitionsTopic> topics) {
      CreatePartitionsRequest request;
      request.topics = std::move(topics);
      return client.call(client.controller, std::move(request))->results.front().error_code;
    };
    CreatableTopic wide{.name = "a"};
    wide.assignments.emplace_back();
    for (int id = 0; id <= 100; ++id) wide.assignments[0].broker_ids.emplace_back(id);
    MetadataRequest lookup;
    lookup.topics = {{.name = "a"}, {.name = "b"}, {.name = "t"}, {.name = "t"}};
    lookup.allow_auto_topic_creation = true;

    EXPECT_EQ(create({{.name = "a", .num_partitions = INT32_MAX}}), ErrorCode::invalid_partitions);
    EXPECT_EQ(create({{.name = "a"}, {.name = "b"}}), ErrorCode::policy_violation);
    EXPECT_EQ(create({wide}), ErrorCode::invalid_replica_assignment);
    EXPECT_EQ(grow({{.name = "t", .count = 10'001}}), ErrorCode::invalid_partitions);
    EXPECT_EQ(grow({{.name = "t", .count = 6000}, {.name = "u", .count = 6000}}),
              ErrorCode::policy_violation);
    const auto found = client.call(BrokerId(1), lookup)->topics;
    ASSERT_EQ(found.size(), 3U);
    EXPECT_EQ(found[0].error_code, ErrorCode::policy_violation);
    EXPECT_EQ(found[2].partitions.size(), 1U);
    EXPECT_EQ(client.describe("a")->error_code, ErrorCode::unknown_topic_or_partition);
  });
}

}  // namespace
}  // namespace logquake::kafka
