// Brokers with several log directories, and logs that know their topic.
#include <gtest/gtest.h>

#include "models/broker/server/broker_testing.h"
#include "models/broker/storage_facts.h"
#include "sim/disk/disk.h"
#include "sim/disk/disk_faults.h"

namespace logquake::kafka::testing {
namespace {

const TopicPartition t1{"t", 1};

/// Topic t has two partitions, led by broker 1 and followed by broker 2, in a directory each.
class LogDirectories : public ::testing::Test {
 protected:
  void run(const std::function<void(RawClient&)>& story) {
    cluster.simulation.trace().subscribe([this](const sim::TraceEvent& event) {
      if (event.as<BrokerStarted>() != nullptr && event.node_name == "broker-1") ++lives;
      if (event.as<TopicDeleted>() != nullptr) is_deleted = true;
    });
    cluster.run([&](RawClient& client) {
      client.node().sleep_for(10s);
      create(client, "t", {{0, both}, {1, both}});
      client.produce(t0, {"a"});
      client.produce(t1, {"b"});
      story(client);
    });
  }
  static void create(RawClient& client, const std::string& name,
                     std::vector<CreatableReplicaAssignment> assignments) {
    (void)client.describe(name);
    const CreateTopicsRequest request{{{.name = name, .assignments = std::move(assignments)}}};
    ASSERT_EQ(client.call(client.controller, request)->topics.at(0).error_code, ErrorCode::none);
    client.node().sleep_for(1s);
  }
  sim::Disk& disk() { return cluster.simulation.node("broker-1").disk(); }
  /// The directory of t-0.
  void fail_first(RawClient& client) {
    (void)disk().faults().fail_writes({.path = {"/one/t-0/*"}});
    EXPECT_EQ(client.produce_at(BrokerId(1), t0, {"lost"}).error_code,
              ErrorCode::kafka_storage_error);
    client.node().sleep_for(1s);
  }
  void restart(RawClient& client) {
    cluster.stop(BrokerId(1));
    client.node().sleep_for(30s);
  }

  const std::vector<BrokerId> both{BrokerId(1), BrokerId(2)};
  int lives = 0;  // of broker 1
  bool is_deleted = false;
  TestCluster cluster{{}, 3, {{"log.dirs", "/one, /two/"}}};
};

TEST_F(LogDirectories, ALogGoesWhereFewestAre) {  // K-LOG-17, K-LOG-20
  run([&](RawClient&) {
    EXPECT_TRUE(disk().exists("/one/t-0/partition.metadata"));
    EXPECT_TRUE(disk().exists("/two/t-1/partition.metadata"));
  });
}

// K-API-0g.
TEST_F(LogDirectories, WhatWasInOneThatFailsGoesElsewhereAndTheRestStays) {  // K-CTL-19
  run([&](RawClient& client) {
    fail_first(client);

    const auto partitions = client.describe("t")->partitions;
    EXPECT_EQ(partitions.at(0).leader_id, BrokerId(2));
    EXPECT_EQ(partitions.at(0).isr_nodes, std::vector{BrokerId(2)});
    EXPECT_EQ(partitions.at(0).offline_replicas, std::vector{BrokerId(1)});
    EXPECT_EQ(partitions.at(1).leader_id, BrokerId(1));
    EXPECT_EQ(partitions.at(1).isr_nodes, both);
    EXPECT_EQ(client.fetch_at(BrokerId(1), t0, Offset(0)).error_code,
              ErrorCode::kafka_storage_error);
    EXPECT_EQ(client.produce(t0, {"c"}), Offset(1));
    EXPECT_EQ(client.produce(t1, {"d"}), Offset(1));
    EXPECT_EQ(lives, 1);

    restart(client);

    const auto again = client.describe("t")->partitions.at(0);
    EXPECT_EQ(again.isr_nodes.size(), 2U);
    EXPECT_TRUE(again.offline_replicas.empty());
  });
}

TEST_F(LogDirectories, ANewTopicGoesToOneThatWorks) {
  run([&](RawClient& client) {
    fail_first(client);
    create(client, "u", {{0, both}});

    EXPECT_EQ(client.produce_at(BrokerId(1), {"u", 0}, {"a"}).error_code, ErrorCode::none);
    EXPECT_FALSE(disk().list("/two/u-0").empty());
  });
}

// K-CTL-17, K-OPS-50, 51, 53, 54.
TEST_F(LogDirectories, ADeletedTopicIsGoneAtOnceAndItsNameIsTakenUntilTheyAreBack) {
  run([&](RawClient& client) {
    fail_first(client);
    const auto answer = client.call(client.controller, DeleteTopicsRequest{{"t"}, 5000});
    client.node().sleep_for(1s);
    EXPECT_EQ(answer->responses.at(0).error_code, ErrorCode::none);
    EXPECT_EQ(client.describe("t")->error_code, ErrorCode::unknown_topic_or_partition);
    EXPECT_TRUE(disk().list("/two/t-1").empty());
    EXPECT_EQ(
        client.call(client.controller, CreateTopicsRequest{{{"t", 1, 1}}})->topics.at(0).error_code,
        ErrorCode::topic_already_exists);
    EXPECT_FALSE(is_deleted);

    restart(client);

    EXPECT_TRUE(is_deleted);
  });
}

TEST_F(LogDirectories, ABrokerEndsWithItsLastOne) {
  run([&](RawClient& client) {
    fail_first(client);
    (void)disk().faults().fail_writes({.path = {"/two/t-1/*"}});
    (void)client.produce_at(BrokerId(1), t1, {"lost"});
    client.node().sleep_for(60s);

    EXPECT_EQ(lives, 2);
  });
}

TEST_F(LogDirectories, ALogOfAnEarlierTopicIsNotServed) {  // K-CTL-9, K-REC-8
  run([&](RawClient& client) {
    auto& broker = cluster.simulation.node("broker-1");
    broker.spawn("edit", [&broker] {
      auto file = broker.disk().open("/one/t-0/partition.metadata", sim::Open::existing);
      EXPECT_TRUE(file->write(0, view_of("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAg")));
    });

    restart(client);

    const auto partitions = client.describe("t")->partitions;
    EXPECT_EQ(partitions.at(0).isr_nodes, std::vector{BrokerId(2)});
    EXPECT_EQ(partitions.at(1).isr_nodes.size(), 2U);
  });
}

}  // namespace
}  // namespace logquake::kafka::testing
