#include "models/scheduling/shed_lock.h"

#include <gtest/gtest.h>

#include "models/cluster.h"
#include "sim/testing/run_program.h"

namespace logquake::scheduling {
namespace {

// S-LCK-7.
TEST(ShedLock, LetsItsHolderInAgainAndNobodyElse) {
  sim::Simulation simulation;
  const ClusterDatabaseServer server{
      .databases = {{"app",
                     "create table shedlock(name varchar(64) primary key, lock_until "
                     "timestamp(3), locked_at timestamp(3), locked_by varchar(255))"}}};
  const Cluster cluster({.databases = {server}});
  cluster.place(simulation);

  sim::testing::run_program(simulation, [&server](sim::Node& node) {
    node.sleep_for(1s);
    ConnectionPool pool(
        node,
        {.address = {server.node, server.port}, .password = server.password, .database = "app"});
    ShedLock own(node, pool);
    ShedLock other(node, pool);
    int runs = 0;
    const auto count = [&runs] { ++runs; };

    EXPECT_TRUE(own.execute("job", {}, [&] {
      EXPECT_TRUE(own.execute("job", {}, count));
      EXPECT_TRUE(other.execute("job", {}, count).is(ErrorCode::fenced));
    }));
    EXPECT_TRUE(other.execute("job", {}, count));
    EXPECT_EQ(runs, 2);
  });
}

}  // namespace
}  // namespace logquake::scheduling
