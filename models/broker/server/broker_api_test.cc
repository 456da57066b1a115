// What brokers answer, request by request. Source: K-API, K-LOG-12, K-WIRE-8, K-WIRE-9.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "models/broker/metadata/metadata_image.h"
#include "models/broker/server/broker_testing.h"
#include "models/broker/topic_facts.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/control.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "sim/network/network.h"

namespace logquake::kafka {
namespace {

using testing::other_than;
using testing::RawClient;
using testing::t0;
using testing::TestCluster;
using testing::with_topic;

ListOffsetsPartitionResult list_offset(RawClient& client, BrokerId broker, Timestamp timestamp,
                                       LeaderEpoch epoch = no_leader_epoch,
                                       BrokerId replica = consumer_replica) {
  ListOffsetsRequest request;
  request.replica_id = replica;
  ListOffsetsPartition asked;
  asked.timestamp = timestamp;
  asked.current_leader_epoch = epoch;
  request.topics.push_back({.name = "t", .partitions = {asked}});
  return client.call(broker, std::move(request))->topics.front().partitions.front();
}

// K-API-0f.
TEST(BrokerApi, AdvertisesOnlyWhatItServes) {
  with_topic([](RawClient& client, BrokerId leader) {
    const auto response = client.call(leader, ApiVersionsRequest{});

    ASSERT_TRUE(response);
    std::set<ApiKey> keys;
    for (const auto& range : response->api_keys) {
      keys.insert(range.api_key);
      // FindCoordinator 4 asks for many groups at once, which no message here can (K-API-10).
      if (range.api_key == ApiKey::find_coordinator) {
        EXPECT_EQ(range.max_version, 3);
      }
    }
    EXPECT_TRUE(keys.contains(ApiKey::produce));
    EXPECT_TRUE(keys.contains(ApiKey::api_versions));
    EXPECT_FALSE(keys.contains(ApiKey::leader_and_isr));
  });
}

/// A request that no broker here has a handler for.
struct AddPartitionsToTxn {
  static constexpr ApiKey api_key{24};
  using Response = ApiVersionsResponse;
  bool operator==(const AddPartitionsToTxn&) const = default;
  template <class Io>
  void io(Io&) {}
};

TEST(BrokerApi, ClosesTheConnectionOnARequestItDoesNotServe) {
  with_topic([](RawClient& client, BrokerId leader) {
    EXPECT_TRUE(client.call(leader, AddPartitionsToTxn{}, 5s).is(logquake::ErrorCode::closed));
  });
}

TEST(BrokerApi, LetsABrokerGoOnlyAsItsController) {  // K-CTL-14
  with_topic([](RawClient& client, BrokerId) {
    const auto ask = [&](BrokerId whom, BrokerId leaving, BrokerEpoch epoch) {
      return client.call(whom, ControlledShutdownRequest{leaving, epoch})->error_code;
    };
    const auto controller = client.controller;

    EXPECT_EQ(ask(other_than(controller), BrokerId(1), no_broker_epoch),
              ErrorCode::stale_controller_epoch);
    EXPECT_EQ(ask(controller, BrokerId(9), no_broker_epoch), ErrorCode::broker_not_available);
    EXPECT_EQ(ask(controller, BrokerId(1), BrokerEpoch(1)), ErrorCode::stale_broker_epoch);
    EXPECT_EQ(ask(controller, BrokerId(1), no_broker_epoch), ErrorCode::none);
  });
}

// Whoever created the topic may have given it another number of partitions than the settings say.
TEST(BrokerApi, PlacesGroupsByTheRealNumberOfPartitions) {  // K-API-10
  TestCluster cluster;
  cluster.run([&](RawClient& client) {
    client.create(std::string(offsets_topic), 3, 3);
    for (int id = 1; id <= 3; ++id) {
      cluster.stop(BrokerId(id));
      client.node().sleep_for(20s);
    }
    for (const auto* group : {"g", "h", "readers", "a-fourth"}) {
      FindCoordinatorRequest who;
      who.key = group;
      const auto found = client.call(BrokerId(1), who);
      ASSERT_EQ(found->error_code, ErrorCode::none) << group;
      OffsetFetchRequest positions;
      positions.group_id = group;
      EXPECT_EQ(client.call(found->node_id, positions)->error_code, ErrorCode::none) << group;
    }
  });
}

TEST(BrokerApi, ProducesWithEveryKindOfAcknowledgement) {
  with_topic([](RawClient& client, BrokerId leader) {
    EXPECT_EQ(client.produce_at(leader, t0, {"a"}, 1).base_offset, Offset(0));
    EXPECT_EQ(client.produce_at(leader, t0, {"b"}, -1).base_offset, Offset(1));
    EXPECT_EQ(client.produce_at(leader, t0, {"c"}, 7).error_code, ErrorCode::invalid_required_acks);
    EXPECT_EQ(client.produce_at(leader, {"nowhere", 0}, {"d"}).error_code,
              ErrorCode::unknown_topic_or_partition);
    EXPECT_EQ(client.produce_at(leader, {"t", 1}, {"d"}).error_code,
              ErrorCode::unknown_topic_or_partition);
    EXPECT_EQ(client.produce_at(other_than(leader), t0, {"d"}).error_code,
              ErrorCode::not_leader_or_follower);
  });
}

// The shape of a request is judged before acks, leadership and the ISR (K-LOG-12, K-LOG-13).
TEST(BrokerApi, RefusesAMalformedBatchWhoeverLeads) {
  with_topic([](RawClient& client, BrokerId leader) {
    const auto produce = [&](BrokerId broker, const Bytes& records) {
      ProduceRequest request;
      request.acks = 7;
      request.timeout_ms = 1000;
      ProduceTopic topic{.name = "t", .partition_data = {}};
      topic.partition_data.push_back({.index = 0, .records = RecordData(records)});
      request.topic_data.push_back(std::move(topic));
      const auto response = client.call(broker, std::move(request));
      return response->responses.front().partition_responses.front().error_code;
    };
    const RecordData records = testing::records_of({"a"});
    const auto view = records.view();
    const Bytes one(view.begin(), view.end());
    Bytes two = one;
    two.insert(two.end(), one.begin(), one.end());
    const Bytes cut_off(one.begin(), one.end() - 1);

    for (const auto broker : {leader, other_than(leader)}) {
      EXPECT_EQ(produce(broker, {}), ErrorCode::invalid_record);
      EXPECT_EQ(produce(broker, two), ErrorCode::invalid_record);
      EXPECT_EQ(produce(broker, cut_off), ErrorCode::invalid_record);
      EXPECT_EQ(produce(broker, one), ErrorCode::invalid_required_acks);
    }
  });
}

TEST(BrokerApi, AnswersNothingToAcksZeroAndClosesOnAnError) {
  with_topic([](RawClient& client, BrokerId leader) {
    ProduceRequest request;
    request.acks = 0;
    request.timeout_ms = 1000;
    ProduceTopic topic{.name = "t", .partition_data = {}};
    topic.partition_data.push_back({.index = 0, .records = testing::records_of({"quiet"})});
    request.topic_data.push_back(topic);
    Channel& channel = client.channel(leader);
    ASSERT_TRUE(channel.connect());
    ASSERT_TRUE(channel.send(request));
    client.node().sleep_for(2s);  // nothing tells when it is replicated
    EXPECT_EQ(client.read_all(t0), std::vector<std::string>{"quiet"});
    ASSERT_TRUE(channel.is_connected());

    request.topic_data[0].partition_data[0].index = 9;
    ASSERT_TRUE(channel.connect());
    ASSERT_TRUE(channel.send(request));

    EXPECT_TRUE(client.call(leader, ApiVersionsRequest{}, 5s).is(logquake::ErrorCode::closed));
  });
}

TEST(BrokerApi, FencesReadersByLeaderEpoch) {
  with_topic([](RawClient& client, BrokerId leader) {
    EXPECT_EQ(list_offset(client, leader, earliest_timestamp, LeaderEpoch(0)).error_code,
              ErrorCode::none);
    EXPECT_EQ(list_offset(client, leader, earliest_timestamp, LeaderEpoch(4)).error_code,
              ErrorCode::unknown_leader_epoch);
    EXPECT_EQ(list_offset(client, other_than(leader), earliest_timestamp).error_code,
              ErrorCode::not_leader_or_follower);
  });
}

// K-API-2a.
TEST(BrokerApi, FindsOffsetsByTimestamp) {
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"a", "b"});

    EXPECT_EQ(list_offset(client, leader, earliest_timestamp).offset, Offset(0));
    EXPECT_EQ(list_offset(client, leader, latest_timestamp).offset, Offset(2));
    EXPECT_EQ(list_offset(client, leader, 1).offset, Offset(0));
    EXPECT_EQ(list_offset(client, leader, 1'800'000'000'000).offset, no_offset);
  });
}

// The second replica leads and has a record of which nobody knows yet whether it is committed.
// K-API-2b, K-OPS-33.
TEST(BrokerApi, NamesNoOffsetWhileTheHighWatermarkLags) {  // K-REP-24
  TestCluster cluster({}, 3, {{"zookeeper.session.timeout.ms", "6000"}});
  cluster.run([&](RawClient& client) {
    client.create("elsewhere", 1, 3);
    // The controller is the second one, so that it is neither killed nor cut off from itself.
    std::vector<BrokerId> replicas{BrokerId(1), BrokerId(2), BrokerId(3)};
    std::swap(replicas[1], *std::ranges::find(replicas, client.controller));
    CreateTopicsRequest request;
    request.topics.push_back({.name = "t",
                              .num_partitions = -1,
                              .replication_factor = -1,
                              .assignments = {{.partition_index = 0, .broker_ids = replicas}},
                              .configs = {}});
    ASSERT_EQ(client.call(client.controller, request)->topics.front().error_code, ErrorCode::none);
    ASSERT_EQ(client.leader_of(t0), replicas[0]);
    const auto node = [&](std::size_t replica) {
      return cluster.simulation.node(format("broker-{}", replicas[replica])).id();
    };
    const auto cut = [&](std::size_t one, std::size_t other) {
      cluster.simulation.network().drop(node(one), node(other));
      cluster.simulation.network().drop(node(other), node(one));
    };
    cut(0, 2);
    EXPECT_EQ(client.produce_at(replicas[0], t0, {"a"}, 1).error_code, ErrorCode::none);
    client.node().sleep_for(1s);
    cut(1, 2);
    cluster.simulation.crash_process(node(0));

    const auto ask = [&](Timestamp timestamp, BrokerId replica = consumer_replica) {
      return list_offset(client, replicas[1], timestamp, no_leader_epoch, replica);
    };
    while (ask(earliest_timestamp).error_code == ErrorCode::not_leader_or_follower)
      client.node().sleep_for(100ms);
    constexpr Timestamp beyond_all = 1'800'000'000'000;
    EXPECT_EQ(ask(latest_timestamp).error_code, ErrorCode::offset_not_available);
    EXPECT_EQ(ask(beyond_all).error_code, ErrorCode::offset_not_available);
    EXPECT_EQ(ask(earliest_timestamp).offset, Offset(0));
    constexpr BrokerId debugging{-2};
    EXPECT_EQ(ask(latest_timestamp, debugging).offset, Offset(1)) << "such a one reads to the end";

    client.node().sleep_for(60s);  // the third has left the ISR
    EXPECT_EQ(ask(latest_timestamp).offset, Offset(1));
    EXPECT_EQ(ask(beyond_all).error_code, ErrorCode::none);
  });
}

// K-API-23.
TEST(BrokerApi, TellsWhereAnEpochEnds) {
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"a", "b"});
    OffsetForLeaderEpochRequest request;
    request.topics.push_back(
        {.topic = "t", .partitions = {{.partition = 0, .leader_epoch = LeaderEpoch(0)}}});

    EXPECT_EQ(client.call(leader, request)->topics[0].partitions[0].end_offset, Offset(2));
    request.replica_id = BrokerId(-2);  // who looks for trouble may ask followers other things
    EXPECT_EQ(client.call(other_than(leader), request)->topics[0].partitions[0].error_code,
              ErrorCode::not_leader_or_follower);
  });
}

// K-API-1f.
TEST(BrokerApi, ReturnsOutOfRangeBeyondTheEnd) {
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {"a"});

    EXPECT_EQ(client.fetch_at(leader, t0, Offset(1)).error_code, ErrorCode::none);
    EXPECT_EQ(client.fetch_at(leader, t0, Offset(2)).error_code, ErrorCode::offset_out_of_range);
  });
}

TEST(BrokerApi, HoldsAFetchUntilThereIsSomethingOrTheTimeIsOver) {
  with_topic([](RawClient& client, BrokerId leader) {
    const Instant before = client.node().now();
    EXPECT_TRUE(client.fetch_at(leader, t0, Offset(0), 700ms).records.empty());
    EXPECT_GE(client.node().now() - before, Duration(700ms));
    sim::Signal finished(client.node());
    bool is_finished = false;
    client.node().spawn("late-producer", [&] {
      client.node().sleep_for(200ms);
      RawClient other(client.node(), 3);
      other.produce(t0, {"late"});
      is_finished = true;
      finished.notify_all();
    });

    const auto fetched = client.fetch_at(leader, t0, Offset(0), 20s);

    EXPECT_EQ(testing::values_of(fetched.records), std::vector<std::string>{"late"});
    finished.wait_until([&] { return is_finished; });
    client.node().sleep_for(1ms);  // the task has ended, too
  });
}

// K-API-1b, K-API-1c: "session 0 error 70: t-0" and the like; session 1 stands for any.
std::string fetch_in_session(RawClient& client, BrokerId broker, FetchRequest request) {
  const auto response = client.call(broker, std::move(request));
  std::string text = format("session {} error {}:", response->session_id == 0 ? 0 : 1,
                            static_cast<int>(response->error_code));
  for (const auto& topic : response->responses) {
    for (const auto& result : topic.partitions)
      text += format(" {}-{} {}", topic.topic, result.partition_index, result.high_watermark);
  }
  return text;
}

TEST(BrokerApi, WaitsForNoMoreBytesThanItMaySend) {  // K-API-1e
  with_topic([](RawClient& client, BrokerId leader) {
    client.produce(t0, {std::string(500, 'x')});
    FetchRequest request;
    request.max_wait_ms = 10'000;
    request.min_bytes = 1'000'000;
    request.max_bytes = 100;
    request.topics.push_back({.topic = "t", .partitions = {}});
    request.topics[0].partitions.push_back({.fetch_offset = Offset(0), .partition_max_bytes = 100});
    const Instant asked = client.node().now();

    EXPECT_FALSE(client.call(leader, request)->responses.at(0).partitions.at(0).records.empty());
    EXPECT_LT(client.node().now() - asked, 1s);
  });
}

TEST(BrokerApi, AnswersInASessionOnlyWhatIsNews) {
  TestCluster cluster;
  cluster.run([](RawClient& client) {
    client.create("t", 2, 1);
    const BrokerId leader = client.leader_of(t0);
    client.produce(t0, {"a"});
    FetchRequest full;
    full.session_epoch = 0;
    full.topics.push_back(
        {.topic = "t", .partitions = {{.partition = 0, .fetch_offset = Offset(1)}}});
    const auto opened = client.call(leader, full);
    ASSERT_NE(opened->session_id, 0);
    EXPECT_EQ(opened->responses.front().partitions.size(), 1U);

    FetchRequest next;
    next.session_id = opened->session_id;
    next.session_epoch = 1;
    EXPECT_EQ(fetch_in_session(client, leader, next), "session 1 error 0:");
    client.produce(t0, {"b"});
    next.session_epoch = 2;
    EXPECT_EQ(fetch_in_session(client, leader, next), "session 1 error 0: t-0 2");
    EXPECT_EQ(fetch_in_session(client, leader, next), "session 0 error 71:");

    full.session_id = opened->session_id;
    full.session_epoch = -1;
    EXPECT_EQ(fetch_in_session(client, leader, full), "session 0 error 0: t-0 2");
    next.session_epoch = 3;
    EXPECT_EQ(fetch_in_session(client, leader, next), "session 0 error 70:") << "it is closed";
  });
}

TEST(BrokerApi, SaysOnceWhyAGroupHasNoCoordinator) {  // K-API-10
  TestCluster cluster({}, 1);
  std::vector<TopicRefused> refused;
  cluster.simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (const auto* fact = event.as<TopicRefused>()) refused.push_back(*fact);
  });
  cluster.run([](RawClient& client) {
    client.create("t", 1, 1);
    for (int attempt = 0; attempt < 10; ++attempt) {
      FindCoordinatorRequest who;
      who.key = "g";
      EXPECT_EQ(client.call(BrokerId(1), who)->error_code, ErrorCode::coordinator_not_available);
    }
  });

  ASSERT_EQ(refused.size(), 1U);
  EXPECT_EQ(refused[0].topic, offsets_topic);
  EXPECT_EQ(refused[0].message, "Replication factor: 3 larger than available brokers: 1.");
  EXPECT_EQ(refused[0].setting, "offsets.topic.replication.factor");
}

// K-INV-44.
TEST(BrokerApi, HandsOutEveryProducerIdOnce) {
  with_topic([](RawClient& client, BrokerId) {
    std::set<ProducerId> ids;
    for (int i = 0; i < 6; ++i) {
      const auto response = client.call(BrokerId(1 + i % 3), InitProducerIdRequest{});
      EXPECT_EQ(response->error_code, ErrorCode::none);
      EXPECT_EQ(response->producer_epoch, ProducerEpoch(0));
      EXPECT_TRUE(ids.insert(response->producer_id).second);
    }
    InitProducerIdRequest transactional;
    transactional.transactional_id = "tx";
    EXPECT_EQ(client.call(BrokerId(1), std::move(transactional))->error_code,
              ErrorCode::invalid_transaction_timeout);
  });
}

}  // namespace
}  // namespace logquake::kafka
