#include "models/broker/server/broker.h"

#include <gtest/gtest.h>

#include "models/broker/replication_defects.h"
#include "models/broker/server/broker_testing.h"
#include "sim/disk/disk.h"
#include "sim/disk/disk_faults.h"
#include "sim/fault.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::kafka::broker_test {
namespace {

using testing::RawClient;
using testing::TestCluster;

const TopicPartition t0{"t", 0};

sim::NodeId node_of(TestCluster& cluster, BrokerId broker) {
  return cluster.simulation.node(format("broker-{}", broker)).id();
}

TEST(Broker, ServesATopicOfThreeReplicas) {
  TestCluster cluster;

  cluster.run([](RawClient& client) {
    client.create("t", 1, 3);
    EXPECT_EQ(client.produce(t0, {"a", "b"}), Offset(0));
    EXPECT_EQ(client.produce(t0, {"c"}), Offset(2));
    EXPECT_EQ(client.read_all(t0), (std::vector<std::string>{"a", "b", "c"}));
  });
}

TEST(Broker, StoresNothingOnlyIfDefective) {
  for (const bool is_defective : {false, true}) {
    sim::Options options;
    if (is_defective) options.defects.insert(std::string(stores_nothing.name));
    TestCluster cluster(options);

    cluster.run([&](RawClient& client) {
      client.create("t", 1, 3);
      EXPECT_EQ(client.produce(t0, {"a", "b"}), Offset(0));
      EXPECT_EQ(client.produce(t0, {"c"}), Offset(is_defective ? 0 : 2));
      EXPECT_EQ(client.read_all(t0).size(), is_defective ? 0U : 3U);
    });
  }
}

TEST(Broker, KeepsWhatItAcknowledgedWhenTheLeaderCrashes) {
  TestCluster cluster({}, 3, {{"min.insync.replicas", "2"}});

  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    client.produce(t0, {"a", "b"});
    const BrokerId leader = client.leader_of(t0);

    cluster.simulation.crash_process(node_of(cluster, leader));
    EXPECT_EQ(client.produce(t0, {"c"}), Offset(2));

    EXPECT_NE(client.leader_of(t0), leader);
    EXPECT_EQ(client.read_all(t0), (std::vector<std::string>{"a", "b", "c"}));
  });
}

// Whoever leads after a clean stop does so before the broker is gone: nobody waits for a session to
// expire (K-CTL-14, K-REC-3).
// K-OPS-2, K-OPS-3.
TEST(Broker, HandsItsLeadershipsOverBeforeItStops) {
  TestCluster cluster({}, 3,
                      {{"min.insync.replicas", "2"}, {"controlled.shutdown.enable", "true"}});
  std::vector<LeadershipsMoved> moved;
  std::vector<std::string> why;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* fact = event.as<LeadershipsMoved>()) moved.push_back(*fact);
    if (const auto* exited = event.as<sim::NodeExited>();
        exited != nullptr && event.node_name.starts_with("broker"))
      why.push_back(exited->why);
  });

  cluster.run([&](RawClient& client) {
    client.create("t", 3, 3);
    for (int number = 0; number < 3; ++number) client.produce({"t", number}, {"a"});
    for (int id = 1; id <= 3; ++id) {  // one of them is the controller
      const Instant stopped = client.node().now();
      cluster.stop(BrokerId(id));
      client.node().sleep_for(1s);
      for (int number = 0; number < 3; ++number) {
        EXPECT_NE(client.leader_of({"t", number}), BrokerId(id));
        client.produce({"t", number}, {"b"});
      }
      EXPECT_LT(client.node().now() - stopped, 4s) << "its session would have lasted 18 s";
      client.node().sleep_for(20s);  // it is back, and in sync
    }
  });

  ASSERT_EQ(moved.size(), 3U);
  for (const auto& fact : moved)
    EXPECT_TRUE(fact.attempts == 1 && fact.why_not.empty()) << fact.why_not;
  EXPECT_EQ(why, std::vector<std::string>(3, "it was stopped")) << "each is back at once";
}

TEST(Broker, LeadsOnUntilItIsGoneWithoutControlledShutdown) {
  TestCluster cluster({}, 3, {{"controlled.shutdown.enable", "false"}});

  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    const auto leader = client.leader_of(t0);
    const auto epoch = client.describe("t")->partitions.front().leader_epoch;
    cluster.stop(leader);
    client.node().sleep_for(2s);
    EXPECT_NE(client.leader_of(t0), leader) << "its session ends with it";
    EXPECT_EQ(client.describe("t")->partitions.front().leader_epoch, epoch + 1);
  });
}

// What Kafka 3.7.0 does: the broker shuts down, and its supervisor starts it until the old session
// has ended (K-CTL-3).
// K-OPS-6.
TEST(Broker, ExitsWhileItsOldSessionHoldsItsZnode) {
  TestCluster cluster;
  std::vector<std::string> refused;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* fact = event.as<RegistrationRefused>()) refused.push_back(fact->why);
  });

  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    const auto leader = client.leader_of(t0);
    cluster.simulation.crash_process(node_of(cluster, leader));
    client.node().sleep_for(1s);
    cluster.simulation.restart(node_of(cluster, leader));
    client.node().sleep_for(40s);
    EXPECT_EQ(client.produce(t0, {"a"}), Offset(0));
    EXPECT_EQ(client.produce_at(leader, t0, {"b"}).error_code, ErrorCode::not_leader_or_follower)
        << "it is back as a follower";
  });

  ASSERT_GE(refused.size(), 2U);
  EXPECT_NE(refused.front().find("node already exists and owner"), std::string::npos);
}

// Its logs are lost, or older than those of the others.
class DamagedBroker : public ::testing::TestWithParam<bool> {
 protected:
  sim::Disk& disk(int broker) {
    return cluster_.simulation.node(format("broker-{}", broker)).disk();
  }
  bool may_be_wiped(int broker) {
    return cluster_.simulation.injector()
        .atlas()
        .refusal(node_of(cluster_, BrokerId(broker)))
        .empty();
  }
  void strike(const sim::Fault& fault) { cluster_.simulation.injector().strike(fault, {}); }
  void damage(int broker) {
    const auto name = format("broker-{}", broker);
    if (GetParam())
      strike(sim::WipeDisk{name});
    else
      strike(sim::RestoreDisk{name});
  }
  void cut_off_from_brokers(int broker, Duration duration) {
    const auto name = format("broker-{}", broker);
    for (int other = 1; other <= 3; ++other) {
      if (other != broker) strike(sim::SilentDrop{format("broker-{}", other), name, duration});
    }
  }
  static bool comes_true(sim::Node& node, const std::function<bool()>& claim) {
    for (int second = 0; second < 120 && !claim(); ++second) node.sleep_for(1s);
    return claim();
  }

  TestCluster cluster_{{}, 3, {{"min.insync.replicas", "2"}}};
};

TEST_P(DamagedBroker, CountsAsRepairedOnceItIsInSyncEverywhere) {
  cluster_.run([this](RawClient& client) {
    client.create("t", 3, 3);
    for (int broker = 1; broker <= 3; ++broker)
      strike(sim::SnapshotDisk{format("broker-{}", broker)});
    for (std::int32_t number = 0; number < 3; ++number)
      client.produce({"t", number}, {"a", "b", "c"});
    ASSERT_TRUE(may_be_wiped(2));

    damage(1);
    client.node().sleep_for(30s);  // its session expires; the others go on without it
    EXPECT_FALSE(may_be_wiped(2));
    cut_off_from_brokers(1, 60s);
    strike(sim::Restart{"broker-1"});
    client.node().sleep_for(60s);
    EXPECT_FALSE(may_be_wiped(2)) << "it runs, but has caught up with nobody";

    EXPECT_TRUE(comes_true(client.node(), [&] { return may_be_wiped(2); }));

    EXPECT_FALSE(disk(1).faults().is_damaged());
    damage(2);
    client.node().sleep_for(30s);
    EXPECT_TRUE(disk(2).faults().is_damaged());
    EXPECT_FALSE(may_be_wiped(3));
    strike(sim::Restart{"broker-2"});
    EXPECT_TRUE(comes_true(client.node(), [&] { return may_be_wiped(3); }));
    for (std::int32_t number = 0; number < 3; ++number)
      EXPECT_EQ(client.read_all({"t", number}), (std::vector<std::string>{"a", "b", "c"}));
  });
}

TEST_P(DamagedBroker, IsNotRepairedWhileOnePartitionIsBehind) {
  cluster_.run([this](RawClient& client) {
    client.create("t", 3, 3);
    strike(sim::SnapshotDisk{"broker-1"});
    for (std::int32_t number = 0; number < 3; ++number) client.produce({"t", number}, {"a"});
    damage(1);
    client.node().sleep_for(30s);
    // One of the two leaders that it now follows is out of its reach; of the others it has all.
    const BrokerId near = client.leader_of(t0);
    const BrokerId far(near == BrokerId(2) ? 3 : 2);
    strike(sim::SilentDrop{format("broker-{}", far), "broker-1"});
    strike(sim::Restart{"broker-1"});
    client.node().sleep_for(90s);

    EXPECT_FALSE(may_be_wiped(2));
    strike(sim::HealNetwork{});
    EXPECT_TRUE(comes_true(client.node(), [&] { return may_be_wiped(2); }));
  });
}

INSTANTIATE_TEST_SUITE_P(Each, DamagedBroker, ::testing::Bool(),
                         [](const auto& is_wiped) { return is_wiped.param ? "Wiped" : "SetBack"; });

}  // namespace
}  // namespace logquake::kafka::broker_test
