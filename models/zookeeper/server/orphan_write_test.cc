// What becomes of a write that only a dead leader has.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/zookeeper/server/ensemble_harness.h"
#include "sim/faults/partition_faults.h"
#include "sim/injector.h"

namespace logquake::zookeeper::testing {
namespace {

// The leader logs a write that nobody else hears of, and dies; the others come back without it.
class OrphanWrite : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(world.until([&] { return world.serving() == 3; }));
    ASSERT_TRUE(can_write(world, "/common"));
    old_leader = world.leader();
    world.run([&](sim::Node& node) {
      ZooKeeperClient client(node, client_of(world, {old_leader}));
      client.open_session();
      ASSERT_TRUE(client.wait_until_connected(10s));
      for (int server = 1; server <= 3; ++server) {
        if (server != old_leader) world.simulation.lose_power(world.id_of(server));
      }
      const auto outcome = client.create("/orphan", "x");
      EXPECT_TRUE(outcome.is(ErrorCode::connection_loss)) << "unknown outcome (Z-TQ-10)";
    });
    ASSERT_TRUE(world.until([&] { return world.serving() == 0; }));
    world.on<LearnerSynchronized>(
        [this](const LearnerSynchronized& plan, const std::string&) { plans.push_back(plan); });
  }
  void restart_the_others() {
    world.simulation.lose_power(world.id_of(old_leader));
    for (int server = 1; server <= 3; ++server) {
      if (server != old_leader) world.simulation.restart(world.id_of(server));
    }
    ASSERT_TRUE(world.until([&] { return world.serving() == 2 && world.leader() != 0; }));
  }
  bool exists(const std::string& path) {
    bool found = false;
    world.run([&](sim::Node& node) {
      ZooKeeperClient client(node, client_of(world));
      client.open_session();
      ASSERT_TRUE(client.wait_until_connected(10s));
      (void)client.sync("/");
      found = client.exists(path).ok();
    });
    return found;
  }
  EnsembleWorld world;
  int old_leader = 0;
  std::vector<LearnerSynchronized> plans;
};

TEST_F(OrphanWrite, IsThereWhereItsHolderIsElected) {  // Z-SY-9, Z-BC-6, Z-OBS-64
  const auto other = old_leader % 3 + 1;
  world.simulation.restart(world.id_of(other));
  ASSERT_TRUE(world.until([&] { return world.serving() == 2; }));

  EXPECT_EQ(world.leader(), old_leader);
  EXPECT_TRUE(exists("/orphan"));
}

TEST_F(OrphanWrite, IsGoneWhereTheOthersGoOn) {  // Z-SY-9, Z-OBS-65
  restart_the_others();

  EXPECT_FALSE(exists("/orphan"));
  EXPECT_TRUE(exists("/common"));
}

TEST_F(OrphanWrite, IsCutOffWhereNothingIsNewYet) {  // Z-SY-2 (2), Z-OBS-67
  restart_the_others();
  plans.clear();
  world.simulation.restart(world.id_of(old_leader));
  ASSERT_TRUE(world.until([&] { return world.serving() == 3; }));

  ASSERT_EQ(plans.size(), 1u);
  EXPECT_EQ(plans[0].method, "TRUNC");
  EXPECT_FALSE(exists("/orphan"));
}

TEST_F(OrphanWrite, IsReplacedAcrossEpochs) {  // Z-SY-3, Z-OBS-66
  restart_the_others();
  ASSERT_TRUE(can_write(world, "/new"));
  plans.clear();
  world.simulation.restart(world.id_of(old_leader));
  ASSERT_TRUE(world.until([&] { return world.serving() == 3; }));

  ASSERT_EQ(plans.size(), 1u);
  EXPECT_EQ(plans[0].method, "SNAP");
  EXPECT_FALSE(exists("/orphan"));
}

// Whether an orphan write is back at its holder once that has followed the others and restarted.
bool comes_back(std::set<std::string, std::less<>> defects) {
  EnsembleWorld world({.defects = std::move(defects)});
  EXPECT_TRUE(world.until([&] { return world.serving() == 3; }));
  EXPECT_TRUE(can_write(world, "/common"));
  const auto holder = world.leader();
  world.run([&](sim::Node& node) {
    ZooKeeperClient client(node, client_of(world, {holder}));
    client.open_session();
    EXPECT_TRUE(client.wait_until_connected(10s));
    for (int server = 1; server <= 3; ++server) {
      if (server != holder) world.simulation.lose_power(world.id_of(server));
    }
    (void)client.create("/orphan", "x");
  });
  EXPECT_TRUE(world.until([&] { return world.serving() == 0; }));
  world.simulation.injector().strike(sim::Isolate{EnsembleWorld::host(holder), 10s}, {});
  for (int server = 1; server <= 3; ++server) {
    if (server != holder) world.simulation.restart(world.id_of(server));
  }
  EXPECT_TRUE(world.until([&] { return world.serving() == 3; }));
  EXPECT_TRUE(can_write(world, "/new"));
  world.simulation.lose_power(world.id_of(holder));
  world.simulation.restart(world.id_of(holder));
  EXPECT_TRUE(world.until([&] { return world.serves(holder); }));
  bool found = false;
  world.run([&](sim::Node& node) {
    ZooKeeperClient client(node, client_of(world, {holder}));
    client.open_session();
    EXPECT_TRUE(client.wait_until_connected(10s));
    EXPECT_TRUE(client.exists("/new").ok());
    found = client.exists("/orphan").ok();
  });
  return found;
}

TEST(Ensemble, KeepsInMemoryWhatItHasLogged) {  // Z-SY-10, Z-INV-7, D-ZA10
  EXPECT_FALSE(comes_back({}));
  EXPECT_TRUE(comes_back({"zk.retain-db-without-replay"}));
}

}  // namespace
}  // namespace logquake::zookeeper::testing
