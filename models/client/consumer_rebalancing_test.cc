// A consumer that shares its group with another member, which the coordinator makes up.
#include <gtest/gtest.h>

#include "models/client/consumer.h"
#include "models/client/defects.h"
#include "models/client/fake_broker.h"
#include "models/groups/assignors.h"
#include "models/protocol/consumer_protocol.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/format.h"

namespace logquake::kafka::consumer_rebalancing_test {
namespace {

const TopicPartition first{"t", 0};
const TopicPartition second{"t", 1};

std::string listed(const std::vector<TopicPartition>& partitions) {
  std::string text;
  for (const auto& each : partitions) text += to_string(each) + " ";
  return text;
}

// Two partitions with records without end. The consumer is the member "a" and leads; "b" comes when
// the test says so, and takes what it is given at once.
struct SharedGroup {
  explicit SharedGroup(sim::Simulation& simulation, FakeCluster& cluster) : simulation(simulation) {
    const LeaderIdAndEpoch leader{BrokerId{1}, LeaderEpoch{0}};
    cluster.topics["t"] = {leader, leader};
    cluster.on<FindCoordinatorRequest>([](const FindCoordinatorRequest&, BrokerId broker) {
      return FindCoordinatorResponse{0, ErrorCode::none, {}, broker, "broker-1", 9092};
    });
    cluster.on<JoinGroupRequest>(
        [this](const JoinGroupRequest& request, BrokerId) { return join(request); });
    cluster.on<SyncGroupRequest>([this](const SyncGroupRequest& request, BrokerId) {
      SyncGroupResponse response;
      for (const auto& each : request.assignments) {
        if (each.member_id == "a") response.assignment = each.assignment;
        if (each.member_id != "b") continue;
        share_of_other = decode_assignment(each.assignment)->partitions;
        shares += listed(share_of_other) + "; ";
      }
      return response;
    });
    cluster.on<HeartbeatRequest>([this](const HeartbeatRequest&, BrokerId) {
      return HeartbeatResponse{0, std::exchange(heartbeat_error, ErrorCode::none)};
    });
    cluster.on<OffsetCommitRequest>([](const OffsetCommitRequest& request, BrokerId) {
      OffsetCommitResponse response;
      for (const auto& topic : request.topics) {
        response.topics.push_back({topic.name, {}});
        for (const auto& each : topic.partitions)
          response.topics.back().partitions.push_back({each.partition_index, ErrorCode::none});
      }
      return response;
    });
    cluster.on<OffsetFetchRequest>([](const OffsetFetchRequest& request, BrokerId) {
      OffsetFetchResponse response;
      for (const auto& topic : *request.topics) {
        response.topics.push_back({topic.name, {}});
        for (const auto index : topic.partition_indexes)
          response.topics.back().partitions.push_back(
              {index, Offset{0}, no_leader_epoch, "", ErrorCode::none});
      }
      return response;
    });
    cluster.on<FetchRequest>([this](const FetchRequest& request, BrokerId) {
      this->simulation.node("broker-1").sleep_for(100ms);
      FetchResponse response;
      for (const auto& topic : request.topics) {
        response.responses.push_back({topic.topic, {}});
        for (const auto& each : topic.partitions) {
          auto batch = wire::make_batch({{0, {}, to_bytes("v"), {}}});
          batch.header.base_offset = each.fetch_offset;
          FetchPartitionResult result;
          result.partition_index = each.partition;
          result.records = RecordData(wire::encode(batch).value());
          response.responses.back().partitions.push_back(std::move(result));
        }
      }
      return response;
    });
  }

  JoinGroupResponse join(const JoinGroupRequest& request) {
    const auto told = decode_subscription(request.protocols.at(0).metadata).value();
    joins += format("{}: {}since {}; ", request.protocols.at(0).name, listed(told.owned_partitions),
                    told.generation);
    simulation.node("broker-1").sleep_for(2s);  // others have to come along
    ++generation;
    JoinGroupResponse response{
        0, ErrorCode::none, generation, "consumer", request.protocols.at(0).name, "a", false, "a"};
    response.members.push_back({"a", {}, request.protocols.at(0).metadata});
    if (has_other) {
      ConsumerSubscription other{{"t"}, share_of_other};
      other.generation = generation - 1;
      response.members.push_back({"b", {}, encode(other)});
    }
    return response;
  }

  sim::Simulation& simulation;
  Generation generation{0};
  std::string joins;
  bool has_other = false;
  std::vector<TopicPartition> share_of_other;
  std::string shares;  // of the other, one rebalance after another
  ErrorCode heartbeat_error{};
};

struct Story {
  std::string events;
  std::string joins;
  std::vector<TopicPartition> left;
  std::string shares_of_other;
  std::set<TopicPartition> read_after;
  int read_while_joining = 0;
};

// The consumer has both partitions when the other member comes.
Story when_another_comes(const std::string& assignors, const sim::Options& options = {}) {
  sim::Simulation simulation(options);
  FakeCluster cluster(simulation);
  SharedGroup group(simulation, cluster);
  Story story;
  run_client(simulation, [&](sim::Node& node) {
    const Config settings{{"bootstrap.servers", "broker-1:9092"},
                          {"group.id", "g"},
                          {"partition.assignment.strategy", assignors}};
    auto consumer = Consumer::create(node, settings).value();
    const auto note = [&story](std::string what) {
      return [&story, what](const auto& partitions) {
        story.events += what + ": " + listed(partitions) + "; ";
      };
    };
    ASSERT_TRUE(consumer.subscribe({"t"}, {note("gets"), note("gives up"), note("lost")}).ok());
    while (consumer.assignment().empty()) (void)consumer.poll(100ms);
    group.has_other = true;
    group.heartbeat_error = ErrorCode::rebalance_in_progress;
    const auto before = group.generation;
    for (int i = 0; i < 200; ++i) {
      const auto records = consumer.poll(100ms).value();
      if (group.generation == before && group.joins.find("since 1") != std::string::npos)
        story.read_while_joining += static_cast<int>(records.size());
      if (i < 150) continue;
      for (const auto& each : records) story.read_after.insert(each.partition);
    }
    story.left = consumer.assignment();
  });
  story.joins = group.joins;
  story.shares_of_other = group.shares;
  return story;
}

TEST(CooperativeConsumer, KeepsWhatItHasWhileItJoinsAndGivesUpOnlyWhatMoves) {  // K-CON-3
  const auto story = when_another_comes("cooperative-sticky");

  EXPECT_EQ(story.events, "gets: t-0 t-1 ; gives up: t-1 ; gets: ; gets: ; ");
  EXPECT_EQ(story.joins,
            "cooperative-sticky: since -1; cooperative-sticky: t-0 t-1 since 1; "
            "cooperative-sticky: t-0 since 2; ");
  EXPECT_GT(story.read_while_joining, 5);
  EXPECT_EQ(story.left, std::vector<TopicPartition>{first});
  EXPECT_EQ(story.shares_of_other, "; t-1 ; ") << "it has to wait for one rebalance";
  EXPECT_EQ(story.read_after, std::set<TopicPartition>{first});
}

TEST(CooperativeConsumer, IsEagerWhereOneOfItsAssignorsIs) {  // K-ASG-8
  const auto story = when_another_comes(
      "org.apache.kafka.clients.consumer.RangeAssignor,"
      "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");

  EXPECT_EQ(story.events, "gets: t-0 t-1 ; gives up: t-0 t-1 ; gets: t-0 ; ");
  EXPECT_EQ(story.read_while_joining, 0);
  EXPECT_EQ(story.left, std::vector<TopicPartition>{first});
}

TEST(CooperativeConsumer, GoesOnReadingWhatItGaveUpOnlyIfDefective) {
  sim::Options options;
  options.defects.insert(std::string(keep_revoked_partitions.name));

  const auto story = when_another_comes("cooperative-sticky", options);

  EXPECT_EQ(story.shares_of_other, "; t-1 ; ");
  EXPECT_EQ(story.read_after, (std::set<TopicPartition>{first, second}));
}

TEST(CooperativeConsumer, GivesAwayWhatAnotherStillReadsOnlyIfItsLeaderIsDefective) {  // K-ASG-7
  sim::Options options;
  options.defects.insert(std::string(assign_before_revocation.name));

  EXPECT_EQ(when_another_comes("cooperative-sticky", options).shares_of_other, "t-1 ; t-1 ; ");
}

TEST(Consumer, FollowsAPatternToTopicsThatComeLater) {
  sim::Simulation simulation;
  FakeCluster cluster(simulation);
  SharedGroup group(simulation, cluster);
  const auto leaders = cluster.topics["t"];
  cluster.topics = {{"orders-eu", leaders}, {"other", leaders}, {"__consumer_offsets", leaders}};
  run_client(simulation, [&](sim::Node& node) {
    auto consumer = Consumer::create(node, {{"bootstrap.servers", "broker-1:9092"},
                                            {"group.id", "g"},
                                            {"metadata.max.age.ms", "5000"}})
                        .value();
    ASSERT_TRUE(consumer.subscribe_matching("orders-.*|__.*").ok());
    for (int i = 0; i < 10; ++i) (void)consumer.poll(1s);
    EXPECT_EQ(listed(consumer.assignment()), "orders-eu-0 orders-eu-1 ");
    cluster.topics["orders-us"] = leaders;
    for (int i = 0; i < 20; ++i) {
      (void)consumer.poll(100ms);
      node.sleep_for(1s);
    }
    EXPECT_EQ(consumer.subscription(), (std::vector<std::string>{"orders-eu", "orders-us"}));
    EXPECT_EQ(listed(consumer.assignment()), "orders-eu-0 orders-eu-1 orders-us-0 orders-us-1 ");
    EXPECT_TRUE(consumer.subscribe_matching("orders-(").is(ErrorCode::invalid_request));
  });
}

}  // namespace
}  // namespace logquake::kafka::consumer_rebalancing_test
