// A cluster follows the Release in its settings.
#include "models/broker/release.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "models/broker/facts.h"
#include "models/cluster.h"
#include "models/protocol/admin.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/channel.h"
#include "models/protocol/config_source.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/describe_cluster.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/metadata.h"
#include "models/protocol/wire/api.h"
#include "sim/testing/run_program.h"

namespace logquake::kafka::release_test {
namespace {

class ClusterRelease : public ::testing::Test {
 protected:
  void run(const std::function<void(sim::Node&, Channel&)>& client) {
    const Cluster cluster(settings_);
    cluster.place(simulation_);
    sim::testing::run_program(simulation_, [&](sim::Node& node) {
      node.sleep_for(10s);
      Channel broker(node, {.address = {"broker-1", 9092}, .client_id = "test"});
      client(node, broker);
    });
  }

  ClusterSettings settings_{.brokers = 1};
  sim::Simulation simulation_;
};

TEST(Releases, HaveEveryVersionThatIsImplemented) {
  for (const auto& implemented : api_ranges) {
    const auto key = implemented.key;
    const auto oldest = kafka_3_7().api(key) ? kafka_3_7() : kafka_4_3();
    const auto newest = kafka_4_3().api(key) ? kafka_4_3() : kafka_3_7();
    ASSERT_TRUE(oldest.handled_versions(key) && newest.handled_versions(key)) << name_of(key);
    EXPECT_EQ(oldest.handled_versions(key)->min, implemented.min) << name_of(key);
    EXPECT_EQ(newest.handled_versions(key)->max, implemented.max) << name_of(key);
    EXPECT_EQ(newest.api(key)->newest, wire::api_of(key)->newest) << name_of(key);
  }
}

TEST_F(ClusterRelease, ChecksTheMemberEpochOfAnOffsetFetch) {  // K-GRP-52
  settings_.release = kafka_4_3();
  settings_.broker_properties =
      "offsets.topic.replication.factor=1\noffsets.topic.num.partitions=1";

  run([](sim::Node& node, Channel& broker) {
    ASSERT_TRUE(broker.call(FindCoordinatorRequest{.key = "g"}, 5s));
    node.sleep_for(5s);
    const ConsumerGroupHeartbeatRequest join{
        .group_id = "g",
        .member_id = "m",
        .rebalance_timeout_ms = 1000,
        .subscribed_topic_names = std::vector<std::string>{"t"},
        .topic_partitions = std::vector<HeartbeatTopic>{}};
    const auto joined = broker.call(join, 5s).value().member_epoch;
    const auto fetch = [&](const std::string& member, std::int32_t epoch) {
      const OffsetFetchRequest request{.group_id = "g", .groups = {{"g", member, epoch}}};
      return broker.call(request, 5s).value().error_code;
    };

    EXPECT_EQ(fetch("m", joined), ErrorCode::none);
    EXPECT_EQ(fetch("m", joined - 1), ErrorCode::stale_member_epoch);
    EXPECT_EQ(fetch("other", joined), ErrorCode::unknown_member_id);
    EXPECT_EQ(broker.call(OffsetFetchRequest{"g"}, 5s).value().error_code, ErrorCode::none);
  });
}

TEST_F(ClusterRelease, DecidesWhichRequestsAreAdvertisedAndAnswered) {
  auto& apis = settings_.release.apis;
  *std::ranges::find(apis, ApiKey::metadata, &Release::Api::key) = {ApiKey::metadata, 4, 8};
  std::erase_if(apis, [](const auto& api) { return api.key == ApiKey::describe_cluster; });

  run([](sim::Node&, Channel& broker) {
    const auto offered = broker.call(ApiVersionsRequest{}, 5s).value().api_keys;
    EXPECT_EQ(std::ranges::count(offered, ApiVersionRange{ApiKey::metadata, 4, 8}), 1);
    EXPECT_EQ(std::ranges::count(offered, ApiKey::describe_cluster, &ApiVersionRange::api_key), 0);
    EXPECT_TRUE(broker.call(MetadataRequest{}, 5s));
    EXPECT_FALSE(broker.call(DescribeClusterRequest{}, 5s));
  });
}

TEST_F(ClusterRelease, SuppliesDefaultsThatTheBrokersFileOverrides) {
  settings_.release.defaults = {
      {"num.partitions", "4"}, {"message.max.bytes", "5000"}, {"min.insync.replicas", "2"}};
  settings_.broker_properties = "min.insync.replicas=1";

  run([](sim::Node&, Channel& broker) {
    const auto describe = [&](ConfigResourceType type, const char* name, const std::string& key) {
      const DescribeConfigsRequest request{{{type, name, std::vector{key}}}, true};
      return broker.call(request, 5s).value().results.at(0).configs.at(0);
    };
    CreateTopicsRequest create;
    create.topics.push_back({.name = "t", .num_partitions = -1, .replication_factor = -1});
    create.timeout_ms = 5000;
    EXPECT_EQ(broker.call(create, 10s).value().topics.at(0).num_partitions, 4);

    const auto inherited = describe(ConfigResourceType::topic, "t", "max.message.bytes");
    EXPECT_EQ(inherited.value, "5000");
    EXPECT_EQ(inherited.config_source, from_default);
    EXPECT_EQ(inherited.synonyms,
              (std::vector<ConfigSynonym>{{"message.max.bytes", "5000", from_default}}));
    const auto overridden = describe(ConfigResourceType::broker, "1", "min.insync.replicas");
    EXPECT_EQ(overridden.value, "1");
    EXPECT_EQ(overridden.config_source, from_broker_file);
  });
}

TEST_F(ClusterRelease, WithoutAlterPartitionLeadersStoreTheIsrThemselves) {  // K-ISR-8
  settings_.brokers = 2;
  settings_.broker_properties = "default.replication.factor=2";
  settings_.release.features.alters_through_controller = false;
  int expansions = 0;
  int through_controller = 0;
  simulation_.trace().subscribe([&](const sim::TraceEvent& event) {
    if (event.as<IsrExpanded>() != nullptr) ++expansions;
    if (event.as<IsrAltered>() != nullptr) ++through_controller;
  });

  run([this](sim::Node& node, Channel& broker) {
    MetadataRequest create;
    create.topics.emplace().push_back({"t"});
    create.allow_auto_topic_creation = true;
    ASSERT_TRUE(broker.call(create, 5s));
    node.sleep_for(5s);
    const auto other = simulation_.node("broker-2").id();
    simulation_.crash_process(other);
    node.sleep_for(40s);
    simulation_.restart(other);
    node.sleep_for(20s);
  });

  EXPECT_GT(expansions, 0);
  EXPECT_EQ(through_controller, 0);
}

}  // namespace
}  // namespace logquake::kafka::release_test
