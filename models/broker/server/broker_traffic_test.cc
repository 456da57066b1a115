// What brokers send each other, as the network sees it.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <vector>

#include "models/broker/server/broker_testing.h"
#include "models/protocol/control.h"
#include "models/protocol/envelope.h"
#include "sim/network/network.h"

namespace logquake::kafka::testing::broker_traffic_test {
namespace {

template <class Request>
const Request* request_in(const sim::MessageEvent& message) {
  const auto* envelope = message.payload.as<RequestEnvelope>();
  return envelope == nullptr ? nullptr : envelope->body.as<Request>();
}

TEST(BrokerTraffic, EachFetcherHasItsPartitionsAndOneFetchUnderWay) {  // K-REP-5
  TestCluster cluster({}, 2, {{"num.replica.fetchers", "3"}});
  std::map<std::uint64_t, std::set<std::int32_t>> fetched;  // by connection
  std::set<std::uint64_t> waiting;
  cluster.simulation.network().watch_messages([&](const sim::MessageEvent& message) {
    const auto* fetch = request_in<FetchRequest>(message);
    if (fetch == nullptr) return (void)waiting.erase(message.connection);
    EXPECT_TRUE(waiting.insert(message.connection).second);
    for (const auto& topic : fetch->topics) {
      for (const auto& each : topic.partitions) fetched[message.connection].insert(each.partition);
    }
  });
  cluster.run([&](RawClient& client) {
    client.create("t", 12, 2);
    client.node().sleep_for(5s);
  });

  // Leaders alternate, and 31 * hash("t") + partition repeats itself modulo 3.
  std::set<std::set<std::int32_t>> shares;
  for (const auto& [connection, partitions] : fetched) shares.insert(partitions);
  EXPECT_EQ(shares,
            (std::set<std::set<std::int32_t>>{{0, 6}, {1, 7}, {2, 8}, {3, 9}, {4, 10}, {5, 11}}));
}

TEST(BrokerTraffic, ALeaderAndIsrSaysNothingOfThePartitionsThatItLeavesOut) {  // K-CTL-10
  TestCluster cluster;
  std::set<int> types;
  int without_t = 0;
  cluster.simulation.network().watch_messages([&](const sim::MessageEvent& message) {
    const auto* order = request_in<LeaderAndIsrRequest>(message);
    if (order == nullptr) return;
    types.insert(order->type);
    if (order->topic_states.size() == 1 && order->topic_states[0].topic_name == "u") ++without_t;
  });
  cluster.run([&](RawClient& client) {
    client.create("t", 1, 3);
    client.produce(t0, {"a"});
    client.create("u", 1, 3);
    client.node().sleep_for(2min);

    EXPECT_EQ(client.read_all(t0), std::vector<std::string>{"a"});
  });

  EXPECT_EQ(types, std::set{0});
  EXPECT_EQ(without_t, 3);
}

}  // namespace
}  // namespace logquake::kafka::testing::broker_traffic_test
