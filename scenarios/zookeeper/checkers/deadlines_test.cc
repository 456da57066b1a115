#include <gtest/gtest.h>

#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/checkers/client_story_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::EnsembleWitness;
using testing::first_session;
using testing::z;

const zookeeper::SessionClosed nothing_else;  // only so that the time is looked at

// Server a leads epoch 1, b follows it; a tick is 500 ms, the limit 4 ticks.
EnsembleWitness deadlines_witness() {
  zookeeper::ServerSettings settings;
  settings.tick_time = 500ms;
  settings.init_limit = 20;
  settings.sync_limit = 4;
  return EnsembleWitness(zookeeper_deadlines(settings))
      .on("a", zookeeper::ServingStarted{"leader", 1, z(1, 0), 0})
      .on("b", zookeeper::ServingStarted{"follower", 1, z(0, 0), 0});
}
const zookeeper::ServingStarted successor{"leader", 2, z(2, 0), 0};

TEST(ZookeeperDeadlines, EndTheServiceOfWhoHasLostItsOffice) {  // Z-TM-2, Z-TM-5, Z-RD-2
  const auto stopped = [](const std::string& who, Duration after) {
    return deadlines_witness()
        .on("c", successor)
        .on(who == "a" ? "b" : "a", zookeeper::ServingStopped{})
        .later(after)
        .on(who, zookeeper::ServingStopped{})
        .broken();
  };

  EXPECT_EQ(stopped("a", 5s), Clauses{});
  EXPECT_EQ(stopped("a", 20s), Clauses{"Z-TM-2"});
  EXPECT_EQ(stopped("b", 20s), Clauses{"Z-TM-5"});
}

TEST(ZookeeperDeadlines, LetAFollowerThatIsStillJoiningCountForInitLimit) {  // Z-TM-3
  const auto stopped = [](bool has_joined, Duration after) {
    auto witness = deadlines_witness();
    witness.on("a", zookeeper::ElectionDecided{"leading", 1, 1})
        .on("a", zookeeper::ServingStarted{"leader", 1, z(1, 0), 0})
        .on("b", zookeeper::ElectionDecided{"following", 1, 1});
    if (has_joined) witness.on("b", zookeeper::ServingStarted{"follower", 1, z(1, 0), 0});
    return witness.on("b", zookeeper::ServingStopped{})
        .on("c", successor)
        .later(after)
        .on("a", zookeeper::ServingStopped{})
        .broken();
  };

  EXPECT_EQ(stopped(false, 20s), Clauses{});
  EXPECT_EQ(stopped(false, 40s), Clauses{"Z-TM-2"});
  EXPECT_EQ(stopped(true, 20s), Clauses{"Z-TM-2"});
}

TEST(ZookeeperDeadlines, WaitForWhoIsFrozen) {  // Z-PT-11
  EXPECT_EQ(deadlines_witness()
                .on("b", zookeeper::ServingStopped{})
                .on("", sim::NodePaused{"a"})
                .on("c", successor)
                .later(20s)
                .on("", sim::NodeResumed{"a"})
                .later(1s)
                .on("a", zookeeper::ServingStopped{})
                .broken(),
            Clauses{});
}

TEST(ZookeeperDeadlines, EndSessionsThatNobodyHearsFrom) {  // Z-INV-13
  const auto silent = [](Duration time) {
    return deadlines_witness()
        .on("b", zookeeper::SessionCreated{first_session, "client", 6s, z(1, 1)})
        .later(time)
        .on("b", zookeeper::ConnectionClosed{first_session, "client", "lost"});
  };
  const zookeeper::SessionExpired expiry{first_session, 6s, 7s};

  EXPECT_EQ(silent(60s).later(7s).on("a", expiry).later(60s).on("a", nothing_else).broken(),
            Clauses{})
      << "connected for a minute, silent for seven seconds";
  EXPECT_EQ(silent(1s).later(20s).on("a", expiry).broken(), Clauses{"Z-INV-13"});
  EXPECT_EQ(silent(1s).later(6s).on("c", successor).later(7s).on("c", expiry).broken(), Clauses{})
      << "a new leader gives it all its time again (Z-SE-19)";
}

TEST(ZookeeperDeadlines, AllowForAnUntracedCloseInTheHistoryOfANewLeader) {  // Z-SY-9
  auto untraced =
      deadlines_witness().on("b", zookeeper::SessionCreated{first_session, "client", 6s, z(1, 1)});
  auto traced = untraced;
  traced.on("client", zookeeper::ClientConnected{first_session, "b:2181", 6s});
  for (auto* story : {&untraced, &traced}) {
    story->on("", sim::NodeExited{"a", ""})
        .on("", sim::NodeExited{"b", ""})
        .on("c", zookeeper::ServingStarted{"leader", 2, z(1, 2), 0})
        .later(60s)
        .on("c", nothing_else);
  }

  EXPECT_EQ(untraced.broken(), Clauses{});
  EXPECT_EQ(traced.broken(), Clauses{"Z-INV-13"});
}

}  // namespace
}  // namespace logquake::scenario
