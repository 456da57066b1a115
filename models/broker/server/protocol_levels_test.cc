// What differs with inter.broker.protocol.version, and what does not.
#include <gtest/gtest.h>

#include <algorithm>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/partition_reassignments.h"
#include "sim/network/network.h"

namespace logquake::kafka::testing::protocol_levels_test {
namespace {

sim::NodeId machine_of(TestCluster& cluster, BrokerId broker) {
  return cluster.simulation.node(format("broker-{}", broker)).id();
}

/// From a leader's change of its ISR until clients see it.
Duration time_to_be_seen(const std::string& level) {
  TestCluster cluster(
      {}, 3, {{"inter.broker.protocol.version", level}, {"replica.lag.time.max.ms", "2000"}});
  Instant changed{};
  BrokerId controller;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (event.as<IsrShrank>() != nullptr) changed = event.at;
    if (const auto* elected = event.as<ControllerElected>()) controller = elected->broker;
  });
  Duration took{};
  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    const BrokerId leader = client.leader_of(t0);
    BrokerId follower(1);
    while (follower == leader || follower == controller) ++follower;
    cluster.simulation.network().stall(machine_of(cluster, follower), machine_of(cluster, leader));
    client.produce(t0, {"a"});
    while (client.call(leader, MetadataRequest{})->topics.at(0).partitions.at(0).isr_nodes.size() ==
           3)
      client.node().sleep_for(10ms);
    took = cluster.simulation.now() - changed;
  });
  return took;
}

TEST(ProtocolLevels, AnIsrIsSeenAtOnceThroughTheControllerAndSecondsLaterThroughZooKeeper) {
  EXPECT_LT(time_to_be_seen("3.7"), 100ms);  // K-ISR-5
  EXPECT_GE(time_to_be_seen("2.6"), 5s);     // K-ISR-8, K-ISR-9, K-OPS-94
}

class AtLevel : public ::testing::TestWithParam<const char*> {
 protected:
  TestCluster cluster{{}, 3, {{"inter.broker.protocol.version", GetParam()}}};
};

TEST_P(AtLevel, ALeaderThatComesBackCutsWhatItAloneHad) {  // K-REP-31, K-REP-32
  std::vector<LogTruncated> cuts;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* cut = event.as<LogTruncated>()) cuts.push_back(*cut);
  });
  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    const BrokerId leader = client.leader_of(t0);
    client.produce(t0, {"a"});
    for (const BrokerId other : {BrokerId(1), BrokerId(2), BrokerId(3)}) {
      if (other != leader)
        cluster.simulation.network().drop(machine_of(cluster, leader), machine_of(cluster, other));
    }
    client.produce_at(leader, t0, {"lost", "lost"}, 1);
    cluster.simulation.crash_process(machine_of(cluster, leader));
    client.node().sleep_for(60s);
    cluster.simulation.network().heal_all();
    client.produce(t0, {"b", "c", "d"});
    cluster.simulation.restart(machine_of(cluster, leader));
    client.node().sleep_for(30s);

    ASSERT_EQ(cuts.size(), 1U);
    EXPECT_EQ(cuts[0].broker, leader);
    EXPECT_EQ(cuts[0].to, Offset(1));
    EXPECT_EQ(values_of(client.fetch_at(leader, t0, Offset(1)).records),
              (std::vector<std::string>{"b", "c", "d"}));
  });
}

TEST_P(AtLevel, ANewReplicaCopiesALogThatBeginsInsideABatch) {  // K-LOG-33, K-REP-35
  BrokerId controller;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* elected = event.as<ControllerElected>()) controller = elected->broker;
  });
  cluster.run([&](RawClient& client) {
    client.create("t", 1, 1);
    const BrokerId leader = client.leader_of(t0);
    client.produce(t0, {"a", "b"});
    client.produce(t0, {"c", "d", "e"});
    ASSERT_TRUE(client.call(leader, DeleteRecordsRequest{{{"t", {{0, Offset(3)}}}}, 1000}));

    const std::vector heir{other_than(leader)};
    ASSERT_TRUE(client.call(controller,
                            AlterPartitionReassignmentsRequest{.topics = {{"t", {{0, heir}}}}}));
    client.node().sleep_for(20s);

    ASSERT_EQ(client.leader_of(t0), heir.front());
    EXPECT_EQ(client.fetch_at(heir.front(), t0, Offset(3)).log_start_offset, Offset(3));
  });
}

INSTANTIATE_TEST_SUITE_P(Brokers, AtLevel, ::testing::Values("2.6", "3.7"));

}  // namespace
}  // namespace logquake::kafka::testing::protocol_levels_test
