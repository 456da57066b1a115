// What applications go through while administrators work on a cluster. Source: K-OPS.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/server/broker_testing.h"
#include "models/client/admin.h"
#include "models/client/consumer.h"
#include "models/client/producer.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/internal_topics.h"
#include "sim/network/network.h"

namespace logquake::kafka::operations_test {
namespace {

using testing::RawClient;
using testing::t0;
using Brokers = std::vector<BrokerId>;
constexpr BrokerId b1{1};
constexpr BrokerId b2{2};
constexpr BrokerId b3{3};

/// Three brokers; broker 1 leads t-0, which all of them have.
class Operations : public ::testing::Test {
 protected:
  void run(Properties properties, const std::function<void(RawClient&, Admin&)>& story) {
    properties.try_emplace("offsets.topic.num.partitions", "1");
    cluster_.emplace(sim::Options{}, 3, properties);
    cluster_->run([&](RawClient& client) {
      node_ = &client.node();
      node_->sleep_for(10s);
      {
        auto admin = Admin::create(*node_, reaching({}));
        ASSERT_TRUE(admin->create_topic({.name = "t"}, {{b1, b2, b3}}));
        ASSERT_EQ(client.leader_of(t0), b1);
        story(client, *admin);
      }
      node_->sleep_for(2min);  // the tasks of its clients end
    });
  }

  Producer producer(Config config = {}) {
    return std::move(*Producer::create(*node_, reaching(std::move(config))));
  }
  /// Of group g; it has its partitions.
  Consumer member(Config config = {}) {
    config.try_emplace("auto.offset.reset", "earliest");
    config["group.id"] = "g";
    config["enable.auto.commit"] = "false";
    auto consumer = Consumer::create(*node_, reaching(std::move(config)));
    EXPECT_TRUE(
        consumer->subscribe({"t"}, {.on_assigned = [this](const auto&) { ++rebalances_; }}));
    read_ = read(*consumer, 15s);
    EXPECT_FALSE(consumer->assignment().empty());
    return std::move(*consumer);
  }
  std::vector<std::string> read(Consumer& consumer, Duration time) {
    std::vector<std::string> values;
    for (const auto until = node_->now() + time; node_->now() < until;) {
      const auto records = consumer.poll(100ms);
      for (const auto& each : *records) values.emplace_back(text_of(*each.record.value));
    }
    return values;
  }
  static std::int32_t partition_of(Producer& producer, const std::string& key) {
    const auto sent =
        producer.send({.topic = "t", .key = to_bytes(key), .value = to_bytes(key)}).wait();
    return sent->partition.partition;
  }
  sim::NodeId machine(BrokerId broker) {
    return cluster_->simulation.node(format("broker-{}", broker)).id();
  }
  void crash(BrokerId broker) { cluster_->simulation.crash_process(machine(broker)); }

  std::optional<testing::TestCluster> cluster_;
  sim::Node* node_ = nullptr;
  std::vector<std::string> read_;  // by the last member while it joined
  int rebalances_ = 0;

 private:
  static Config reaching(Config config) {
    config["bootstrap.servers"] = "broker-1:9092,broker-2:9092,broker-3:9092";
    return config;
  }
};

using Values = std::vector<std::string>;

// ---- restarts ----

TEST_F(Operations, ASecondMissingBrokerStopsWhoWaitsForAll) {  // K-OPS-1
  run({{"min.insync.replicas", "2"}}, [&](RawClient& client, Admin&) {
    crash(b3);
    node_->sleep_for(60s);
    EXPECT_EQ(client.produce_at(b1, t0, {"a"}).error_code, ErrorCode::none);

    crash(b2);
    node_->sleep_for(60s);

    EXPECT_EQ(client.produce_at(b1, t0, {"b"}).error_code, ErrorCode::not_enough_replicas);
    EXPECT_EQ(client.produce_at(b1, t0, {"b"}, 1).error_code, ErrorCode::none);
  });
}

TEST_F(Operations, ABrokerThatIsBackGetsInSyncAndLeadsNothing) {  // K-OPS-5, K-OPS-7, K-OPS-8
  run({{"auto.leader.rebalance.enable", "false"}}, [&](RawClient& client, Admin& admin) {
    client.produce(t0, {"a"});

    cluster_->stop(b1);
    node_->sleep_for(10s);  // less than the session that it has closed would have lasted

    const auto partition = admin.describe_topic("t")->partitions[0];
    EXPECT_EQ(partition.leader, b2);
    EXPECT_EQ(partition.isr, (Brokers{b2, b3, b1}));
  });
}

TEST_F(Operations, AStableGroupOutlivesItsCoordinatorWithoutARebalance) {  // K-OPS-4
  run({}, [&](RawClient& client, Admin& admin) {
    auto consumer = member();
    const auto coordinator = admin.coordinator_of("g")->node_id;

    cluster_->stop(coordinator);
    (void)read(consumer, 60s);
    client.produce(t0, {"a"});

    EXPECT_NE(admin.coordinator_of("g")->node_id, coordinator);
    EXPECT_EQ(read(consumer, 5s), Values{"a"});
    EXPECT_TRUE(consumer.commit_sync());
    EXPECT_EQ(rebalances_, 1);
  });
}

TEST_F(Operations, WhoAsksTheOldLeaderIsSentOn) {  // K-OPS-34
  run({{"auto.leader.rebalance.enable", "false"}}, [&](RawClient& client, Admin& admin) {
    cluster_->stop(b1);
    node_->sleep_for(30s);
    auto application = producer();
    EXPECT_EQ(partition_of(application, "a"), 0);

    ASSERT_TRUE(admin.elect_leader(ElectionType::preferred, t0));
    node_->sleep_for(1s);

    EXPECT_EQ(client.produce_at(b2, t0, {"x"}).error_code, ErrorCode::not_leader_or_follower);
    EXPECT_EQ(partition_of(application, "b"), 0);
    EXPECT_EQ(client.read_all(t0), (Values{"a", "b"}));
  });
}

// ---- more partitions ----

TEST_F(Operations, KeysMoveOnceAProducerHasHeardOfMorePartitions) {  // K-OPS-13, K-PRD-5
  run({}, [&](RawClient&, Admin& admin) {
    auto application = producer();
    const auto partitions = [&] {
      std::set<std::int32_t> used;
      for (const auto* key : {"a", "b", "c", "d", "e", "f"})
        used.insert(partition_of(application, key));
      return used.size();
    };
    EXPECT_EQ(partitions(), 1U);

    ASSERT_TRUE(admin.create_partitions("t", 2));
    node_->sleep_for(4min);
    EXPECT_EQ(partitions(), 1U);
    node_->sleep_for(2min);

    EXPECT_EQ(partitions(), 2U);
  });
}

TEST_F(Operations, AProducerThatIgnoresKeysSpreadsOneKey) {  // K-PRD-5
  run({}, [&](RawClient&, Admin& admin) {
    ASSERT_TRUE(admin.create_partitions("t", 3));
    node_->sleep_for(1s);
    const auto partitions = [&](const std::string& ignores) {
      auto application = producer({{"partitioner.ignore.keys", ignores}, {"batch.size", "1"}});
      std::set<std::int32_t> used;
      for (int record = 0; record < 40; ++record) used.insert(partition_of(application, "a"));
      return used.size();
    };

    EXPECT_EQ(partitions("false"), 1U);
    EXPECT_EQ(partitions("true"), 3U);
  });
}

TEST_F(Operations, AGroupAtTheLatestSkipsWhatANewPartitionGotMeanwhile) {  // K-OPS-14, K-OPS-15
  run({}, [&](RawClient& client, Admin& admin) {
    auto consumer = member({{"auto.offset.reset", "latest"}, {"metadata.max.age.ms", "60000"}});
    ASSERT_TRUE(admin.create_partitions("t", 2));
    client.produce({"t", 1}, {"early"});

    EXPECT_EQ(read(consumer, 20s), Values{});
    EXPECT_EQ(consumer.assignment().size(), 1U);
    EXPECT_EQ(read(consumer, 60s), Values{});
    EXPECT_EQ(consumer.assignment().size(), 2U);
    client.produce({"t", 1}, {"late"});

    EXPECT_EQ(read(consumer, 5s), Values{"late"});
  });
}

// ---- deletion ----

TEST_F(Operations, ANameStaysTakenWhileOneOfItsReplicasIsAway) {  // K-OPS-55
  run({}, [&](RawClient&, Admin& admin) {
    crash(b3);
    node_->sleep_for(30s);
    (void)admin.delete_topic("t");

    node_->sleep_for(30min);

    EXPECT_TRUE(admin.create_topic({.name = "t", .partitions = 1, .replication = 2})
                    .is(ErrorCode::topic_already_exists));
  });
}

TEST_F(Operations, RecordsAreDeletedAlthoughASilentFollowerLetsTheAnswerTimeOut) {  // K-OPS-62
  run({}, [&](RawClient& client, Admin&) {
    client.produce(t0, {"a"});
    client.produce(t0, {"b"});
    cluster_->simulation.network().stall(machine(b3), machine(b1));
    node_->sleep_for(1s);
    DeleteRecordsRequest request;
    request.timeout_ms = 3000;
    request.topics.push_back({"t", {{0, Offset(1)}}});

    const auto answer = client.call(b1, request)->topics.front().partitions.front();

    EXPECT_EQ(answer.error_code, ErrorCode::request_timed_out);
    EXPECT_EQ(client.fetch_at(b1, t0, Offset(0)).error_code, ErrorCode::offset_out_of_range);
  });
}

TEST_F(Operations, DeletedRecordsAreBackWhereAllCrashBeforeTheCheckpoint) {  // K-OPS-65
  run({}, [&](RawClient& client, Admin& admin) {
    const auto start_after_crashes = [&](Duration calm) {
      EXPECT_TRUE(admin.delete_records(t0, Offset(1)));
      node_->sleep_for(calm);
      for (const auto broker : {b1, b2, b3}) crash(broker);
      node_->sleep_for(30s);
      for (const auto broker : {b1, b2, b3}) cluster_->simulation.restart(machine(broker));
      node_->sleep_for(20s);
      return *admin.offset_at(t0, earliest_timestamp);
    };
    client.produce(t0, {"a"});
    client.produce(t0, {"b"});

    EXPECT_EQ(start_after_crashes(1s), Offset(0));
    EXPECT_EQ(start_after_crashes(100s), Offset(1));
  });
}

// ---- offsets of groups ----

TEST_F(Operations, OffsetsAreResetOnlyWhenEveryMemberIsGone) {  // K-OPS-70, K-OPS-73, K-OPS-74
  run({}, [&](RawClient& client, Admin& admin) {
    for (const auto* value : {"a", "b", "c"}) client.produce(t0, {value});
    const auto reset = [&] { return admin.alter_group_offsets("g", {{t0, Offset(2)}}); };
    {
      auto killed = member();
      EXPECT_TRUE(reset().is(ErrorCode::unknown_member_id));
    }
    node_->sleep_for(30s);
    EXPECT_TRUE(reset().is(ErrorCode::unknown_member_id)) << "its session lasts";
    node_->sleep_for(20s);

    EXPECT_TRUE(reset());

    auto next = member();
    EXPECT_EQ(read_, Values{"c"});
    next.close();
    EXPECT_TRUE(reset()) << "it has left";
  });
}

TEST_F(Operations, AnEmptyGroupWithoutOffsetsGoesAtTheNextCheck) {  // K-GRP-19
  run({}, [&](RawClient&, Admin& admin) {
    member().close();
    EXPECT_EQ(admin.list_groups()->size(), 1U);

    node_->sleep_for(11min);

    EXPECT_EQ(admin.list_groups()->size(), 0U);
  });
}

// ---- what an application sends twice ----

TEST_F(Operations, IdempotenceKnowsNothingOfWhatTheApplicationSendsAgain) {  // K-PRD-28
  run({}, [&](RawClient& client, Admin&) {
    auto application = producer({{"enable.idempotence", "true"}});

    partition_of(application, "a");
    partition_of(application, "a");

    EXPECT_EQ(client.read_all(t0), (Values{"a", "a"}));
  });
}

// ---- assignors ----

TEST_F(Operations, AGroupOfDefaultsTakesInAMemberThatIsCooperativeOnly) {  // K-ASG-8
  run({}, [&](RawClient&, Admin& admin) {
    ASSERT_TRUE(admin.create_partitions("t", 2));
    auto old = member();
    EXPECT_EQ(admin.describe_group("g")->protocol_data, "range");
    auto upgraded =
        Consumer::create(*node_, {{"bootstrap.servers", "broker-1:9092"},
                                  {"group.id", "g"},
                                  {"partition.assignment.strategy", "cooperative-sticky"}});
    ASSERT_TRUE(upgraded->subscribe({"t"}));

    for (int round = 0; round < 100; ++round) ASSERT_TRUE(old.poll(100ms) && upgraded->poll(100ms));

    EXPECT_EQ(admin.describe_group("g")->protocol_data, "cooperative-sticky");
    EXPECT_EQ(old.assignment().size(), 1U);
    EXPECT_EQ(upgraded->assignment().size(), 1U);
  });
}

// ---- moves and disks ----

TEST_F(Operations, AReplicaThatIsMovedAwayAndBackWhileItsBrokerIsDownCatchesUp) {  // K-REP-45
  run({}, [&](RawClient& client, Admin& admin) {
    client.produce(t0, {"a"});
    crash(b3);
    node_->sleep_for(60s);
    ASSERT_TRUE(admin.reassign(t0, Brokers{b1, b2}));
    client.produce(t0, {"b"});
    cluster_->simulation.restart(machine(b3));
    while (!admin.reassign(t0, Brokers{b1, b2, b3})) node_->sleep_for(10ms);
    node_->sleep_for(60s);

    EXPECT_EQ(client.describe("t")->partitions.at(0).isr_nodes.size(), 3U);
    EXPECT_EQ(testing::values_of(client.fetch_at(b3, t0, Offset(0)).records), (Values{"a", "b"}));
  });
}

TEST_F(Operations, DeletedRecordsGiveTheirRoomBackSegmentBySegment) {  // K-OPS-63
  run({{"log.segment.bytes", "1024"}}, [&](RawClient& client, Admin& admin) {
    const auto segments = [&] {
      const auto names = cluster_->simulation.node("broker-1").disk().list("kafka-logs/t-0");
      return std::ranges::count_if(names,
                                   [](const std::string& name) { return name.ends_with(".log"); });
    };
    for (int i = 0; i < 6; ++i) client.produce(t0, {std::string(400, 'x')});  // two in a segment
    ASSERT_TRUE(admin.delete_records(t0, Offset(3)));
    EXPECT_EQ(segments(), 3);

    node_->sleep_for(7min);

    EXPECT_EQ(segments(), 2);
  });
}

}  // namespace
}  // namespace logquake::kafka::operations_test
