#include "models/streams/runtime/kafka_streams.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/admin.h"
#include "models/client/producer.h"
#include "models/cluster.h"
#include "models/streams/runtime/partition_counts.h"
#include "models/streams/runtime/placement.h"
#include "models/streams/text_dsl/topology_words.h"
#include "sim/testing/run_program.h"

namespace logquake::streams {
namespace {

// S-STO-8.
TEST(KafkaStreams, AnswersQueriesWhileItRuns) {
  sim::Simulation simulation;
  const Cluster cluster({.brokers = 1, .broker_properties = "offsets.topic.replication.factor=1"});
  cluster.place(simulation);

  sim::testing::run_program(simulation, [](sim::Node& node) {
    const kafka::Config servers{{"bootstrap.servers", "broker-1:9092"}};
    ASSERT_TRUE(kafka::Producer::create(node, servers)
                    ->send({.topic = "in", .key = to_bytes("k"), .value = to_bytes("v")})
                    .wait());
    KafkaStreams streams(node, *topology_in_words("table 'in' as 'rows'"),
                         {.application_id = "app", .bootstrap_servers = "broker-1:9092"});
    streams.start();
    EXPECT_TRUE(streams.query("rows", "k").is(ErrorCode::closed));

    node.sleep_for(10s);

    EXPECT_EQ(streams.query("rows", "k")->value, "v");
    EXPECT_TRUE(streams.query("rows", "other").is(ErrorCode::not_found));
    EXPECT_EQ(kafka::Admin::create(node, servers)
                  ->describe_topic_configs("app-rows-changelog")
                  ->at("cleanup.policy"),
              "compact");
    streams.close();
    EXPECT_EQ(streams.state(), "NOT_RUNNING");
    node.sleep_for(1min);  // its clients' tasks end
  });
}

// S-APP-4, S-NAM-4.
TEST(PartitionCounts, FollowTheLargestSourceUnlessATopicIsJoined) {
  const auto tasks = [](std::string_view words) {
    return count_partitions(*topology_in_words(words), {{"two", 2}, {"three", 3}})->tasks;
  };

  EXPECT_EQ(tasks("t = from 'three'; from 'two' | merge t | to 'out'"), (std::vector{3}));
  EXPECT_EQ(tasks("from 'two' | group by '{value}' | count"), (std::vector{2, 2}));
  EXPECT_EQ(tasks("from 'two' | repartition into 5"), (std::vector{2, 5}));
  EXPECT_EQ(count_partitions(
                *topology_in_words("t = table 'three'; from 'two' | select key '{value}' | join t"),
                {{"two", 2}, {"three", 3}})
                ->of_topics.at("KSTREAM-KEY-SELECT-0000000004-repartition"),
            3);
}

// S-ASG-1, S-ASG-2.
TEST(Placement, KeepsATaskWhereItsStateIsAndWarmsUpAtMostTwo) {
  std::set<TaskId> tasks;
  std::map<std::string, Candidate> candidates{{"new", {1}}, {"old", {1}}};
  for (std::int32_t partition = 0; partition < 6; ++partition) {
    tasks.insert({0, partition});
    candidates["new"].lags[{0, partition}] = 20'000;
    candidates["old"].lags[{0, partition}] = 0;
  }

  const auto placement = place_tasks(candidates, tasks, {{1, 0}}, {});

  for (const auto& task : tasks) EXPECT_EQ(placement.active.at(task), "old");
  EXPECT_EQ(std::ranges::count_if(placement.standby,
                                  [](const auto& each) { return each.second.contains("new"); }),
            2);
  EXPECT_TRUE(placement.needs_probing);
  EXPECT_EQ(placement.active.at({1, 0}), "new");
  EXPECT_FALSE(
      place_tasks(candidates, tasks, {}, {.acceptable_recovery_lag = 20'000}).needs_probing);
}

}  // namespace
}  // namespace logquake::streams
