#include <gtest/gtest.h>

#include <vector>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/internal_topics.h"

namespace logquake::kafka::testing::coordinator_finder_test {
namespace {

/// Whom `asked` names for each of twelve groups.
std::vector<BrokerId> coordinators(RawClient& client, BrokerId asked) {
  std::vector<BrokerId> found;
  for (int group = 0; group < 12; ++group)
    found.push_back(client.call(asked, FindCoordinatorRequest{format("g{}", group)})->node_id);
  return found;
}

TEST(CoordinatorFinder, HashesWithTheOldNumberOfPartitionsUntilItsBrokerRestarts) {  // K-OPS-16
  TestCluster cluster({}, 3, {{"offsets.topic.num.partitions", "1"}});
  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    (void)client.call(BrokerId(1), FindCoordinatorRequest{"g"});
    const BrokerId only = client.leader_of({std::string(offsets_topic), 0});
    ASSERT_TRUE(client.call(client.controller,
                            CreatePartitionsRequest{{{std::string(offsets_topic), 6}}, 5000}));
    client.node().sleep_for(5s);
    ASSERT_EQ(client.describe(std::string(offsets_topic))->partitions.size(), 6U);

    const BrokerId restarted = other_than(only);
    cluster.stop(restarted);
    client.node().sleep_for(60s);
    (void)client.call(restarted, MetadataRequest{});  // finds its connection closed

    EXPECT_EQ(coordinators(client, only), std::vector(12, only));
    EXPECT_NE(coordinators(client, restarted), std::vector(12, only));
  });
}

}  // namespace
}  // namespace logquake::kafka::testing::coordinator_finder_test
