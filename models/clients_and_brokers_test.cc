// What takes a client and a whole cluster to be seen.
#include <gtest/gtest.h>

#include <functional>
#include <string>

#include "models/client/admin.h"
#include "models/client/consumer.h"
#include "models/client/producer.h"
#include "models/cluster.h"
#include "sim/base/format.h"
#include "sim/network/network.h"
#include "sim/testing/run_program.h"

namespace logquake::kafka {
namespace {

const TopicPartition t0{"t", 0};
const std::string long_value(1000, 'x');

/// Three brokers in a rack each. Broker 1 leads t-0.
class ClientsAndBrokers : public ::testing::Test {
 protected:
  void run(const std::string& broker_properties, const std::function<void(sim::Node&)>& story) {
    ClusterSettings settings{.brokers = 3, .broker_properties = broker_properties};
    for (const int id : {1, 2, 3})
      settings.own_broker_properties[id] = format("broker.rack=rack-{}", id);
    cluster_.emplace(std::move(settings)).place(simulation_);
    sim::testing::run_program(simulation_, [&](sim::Node& node) {
      node.sleep_for(10s);
      auto admin = Admin::create(node, with({}));
      ASSERT_TRUE(admin->create_topic({.name = "t"}, {{BrokerId(1), BrokerId(2), BrokerId(3)}}));
      story(node);
      node.sleep_for(2min);  // the tasks of its clients end
    });
  }
  static Config with(Config config) {
    config["bootstrap.servers"] = "broker-2:9092";
    return config;
  }
  static Outcome<RecordMetadata> send(Producer& producer) {
    return producer.send({.topic = "t", .value = to_bytes(long_value)}).wait();
  }
  static Consumer reader(sim::Node& node, Config config) {
    config["auto.offset.reset"] = "earliest";
    auto consumer = Consumer::create(node, with(std::move(config)));
    EXPECT_TRUE(consumer->assign({t0}));
    return std::move(*consumer);
  }

  /// Of two records that come after a consumer in rack-3 has found its way, and while it cannot
  /// hear `broker`.
  std::size_t read_without(const std::string& broker, const std::string& broker_properties,
                           Duration patience) {
    std::size_t read = 0;
    run(broker_properties, [&](sim::Node& node) {
      auto producer = Producer::create(node, with({}));
      auto consumer = reader(node, {{"client.rack", "rack-3"}});
      ASSERT_TRUE(send(*producer));
      ASSERT_EQ(consumer.poll(10s)->size(), 1U);
      ASSERT_TRUE(consumer.poll(2s)->empty());
      simulation_.network().drop(simulation_.node(broker).id(), node.id());
      auto& elsewhere = simulation_.node("zookeeper-1");
      elsewhere.spawn("producer", [&] {
        auto other = Producer::create(elsewhere, with({}));
        EXPECT_TRUE(send(*other) && send(*other));
      });
      for (const auto until = node.now() + patience; node.now() < until;)
        read += consumer.poll(100ms)->size();
    });
    return read;
  }

  std::optional<Cluster> cluster_;
  sim::Simulation simulation_;
};

const std::string by_rack =
    "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector";

TEST_F(ClientsAndBrokers, AConsumerReadsInItsRackAndNeedsNoLeaderForThat) {  // K-REP-50, K-REP-51
  EXPECT_EQ(read_without("broker-1", by_rack, 5s), 2U);
}

TEST_F(ClientsAndBrokers, WithoutASelectorItReadsFromTheLeader) {
  EXPECT_EQ(read_without("broker-1", "", 5s), 0U);
}

// K-CTL-17.
TEST_F(ClientsAndBrokers, AGroupLetsGoOfATopicThatIsBeingDeleted) {
  run("offsets.topic.num.partitions=1", [&](sim::Node& node) {
    auto admin = Admin::create(node, with({}));
    ASSERT_TRUE(admin->create_topic({.name = "u"}, {{BrokerId(1), BrokerId(3)}}));
    auto consumer =
        Consumer::create(node, with({{"group.id", "g"}, {"auto.offset.reset", "earliest"}}));
    ASSERT_TRUE(consumer->subscribe({"t", "u"}));
    (void)consumer->poll(10s);
    ASSERT_EQ(consumer->assignment().size(), 2U);
    simulation_.crash_process(simulation_.node("broker-3").id());
    node.sleep_for(30s);

    ASSERT_TRUE(admin->delete_topic("u"));
    for (int round = 0; round < 60; ++round) (void)consumer->poll(1s);

    EXPECT_EQ(consumer->assignment(), std::vector{t0});
  });
}

TEST_F(ClientsAndBrokers, WhatIsTooLargeForABrokerFitsWhenItIsCompressed) {  // K-PRD-17
  run("message.max.bytes=500", [](sim::Node& node) {
    auto plain = Producer::create(node, with({}));
    EXPECT_FALSE(send(*plain));
    auto consumer = reader(node, {});
    for (const auto* codec : {"gzip", "snappy", "lz4", "zstd"}) {
      auto producer = Producer::create(node, with({{"compression.type", codec}}));
      ASSERT_TRUE(send(*producer)) << codec;
      const auto records = consumer.poll(10s);
      ASSERT_EQ(records->size(), 1U) << codec;
      EXPECT_EQ(records->front().record.value, to_bytes(long_value));
    }
  });
}

// K-LOG-18.
TEST_F(ClientsAndBrokers, AndIsTooLargeAgainWhereTheBrokerUnpacksIt) {
  run("message.max.bytes=500\ncompression.type=uncompressed", [](sim::Node& node) {
    auto producer = Producer::create(node, with({{"compression.type", "lz4"}}));
    EXPECT_FALSE(send(*producer));
  });
}

}  // namespace
}  // namespace logquake::kafka
