// What goes on between a leader, its followers and their controller, as a client can see it.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "models/broker/facts.h"
#include "models/broker/server/broker_testing.h"
#include "sim/network/network.h"

namespace logquake::kafka::replication_test {
namespace {

using testing::other_than;
using testing::RawClient;
using testing::t0;
using testing::TestCluster;

sim::NodeId machine_of(TestCluster& cluster, BrokerId broker) {
  return cluster.simulation.node(format("broker-{}", broker)).id();
}

TEST(Replication, AProducerIsAnsweredBeforeFollowersKnowTheHighWatermark) {  // K-REP-18, K-REP-10
  testing::with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"a"});
    const auto known_to = [&](BrokerId broker) {
      return client.fetch_at(broker, t0, Offset(0)).high_watermark;
    };
    EXPECT_EQ(known_to(leader), Offset(1));
    client.node().sleep_for(400ms);
    EXPECT_EQ(known_to(other_than(leader)), Offset(0)) << "its fetch waits for 500 ms";

    client.node().sleep_for(200ms);

    EXPECT_EQ(known_to(other_than(leader)), Offset(1));
  });
}

TEST(Replication, ACutBelowTheHighWatermarkIsToldAfterAnUncleanElection) {  // K-REP-34
  TestCluster cluster({}, 2, {{"unclean.leader.election.enable", "true"}});
  std::vector<LogTruncated> cuts;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* cut = event.as<LogTruncated>()) cuts.push_back(*cut);
  });
  cluster.run([&](RawClient& client) {
    client.node().sleep_for(10s);
    client.create("t", 1, 2);
    const auto leader = client.leader_of(t0);
    const auto heir = other_than(leader);
    client.produce(t0, {"a"});
    cluster.simulation.crash_process(machine_of(cluster, heir));
    client.node().sleep_for(60s);
    client.produce(t0, {"b"});
    client.node().sleep_for(10s);  // the high watermark is written down
    cluster.simulation.crash_process(machine_of(cluster, leader));
    cluster.simulation.restart(machine_of(cluster, heir));
    client.node().sleep_for(60s);
    cluster.simulation.restart(machine_of(cluster, leader));
    client.node().sleep_for(30s);
  });

  ASSERT_EQ(cuts.size(), 1U);
  EXPECT_EQ(cuts[0].to, Offset(1));
  EXPECT_EQ(cuts[0].high_watermark, Offset(2));
}

TEST(Replication, WhatOneBrokerLosesWithItsPowerTheOthersKeep) {  // K-REC-7
  TestCluster cluster;
  std::vector<Offset> ends;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* loaded = event.as<LogLoaded>()) ends.push_back(loaded->log_end);
  });
  cluster.run([&](RawClient& client) {
    client.node().sleep_for(10s);
    client.create("t", 1, 3);
    const auto leader = machine_of(cluster, client.leader_of(t0));
    client.node().sleep_for(60s);
    const std::vector<std::string> values(20, std::string(4000, 'x'));
    client.produce(t0, values);

    cluster.simulation.lose_power(leader, {}, sim::PowerFate::lost);
    client.node().sleep_for(30s);
    cluster.simulation.restart(leader);
    client.node().sleep_for(30s);

    EXPECT_EQ(ends.back(), Offset(0));
    EXPECT_EQ(client.read_all(t0), values);
  });
}

// The controller sends again until it is heard, and in order.
TEST(Replication,
     ABrokerThatHearsNoControllerTellsWhatItKnewAndCatchesUp) {  // K-CTL-8, K-CTL-12, K-OPS-12
  TestCluster cluster;
  cluster.run([&](RawClient& client) {
    client.node().sleep_for(10s);
    client.create("t", 1, 3);
    client.node().sleep_for(1s);
    const auto deaf = other_than(client.controller);
    const auto topics_known = [&] {
      std::set<std::string> names;
      const auto answer = client.call(deaf, MetadataRequest{});
      for (const auto& topic : answer->topics) names.insert(topic.name);
      return names;
    };
    cluster.simulation.network().drop(machine_of(cluster, client.controller),
                                      machine_of(cluster, deaf));
    client.create("u", 1, 3);
    client.create("v", 1, 3);
    client.node().sleep_for(40s);
    EXPECT_EQ(topics_known(), (std::set<std::string>{"t"}));
    EXPECT_EQ(client.produce_at(deaf, {"u", 0}, {"a"}).error_code,
              ErrorCode::unknown_topic_or_partition);

    cluster.simulation.network().heal_all();
    client.node().sleep_for(2min);

    EXPECT_EQ(topics_known(), (std::set<std::string>{"t", "u", "v"}));
  });
}

}  // namespace
}  // namespace logquake::kafka::replication_test
