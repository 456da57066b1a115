#include "models/broker/metadata/topic_growth.h"

#include <gtest/gtest.h>

#include <initializer_list>

namespace logquake::kafka {
namespace {

Replicas placed_on(std::initializer_list<int> ids) {
  Replicas replicas;
  for (const int id : ids) replicas.emplace_back(id);
  return replicas;
}

Racks without_racks(std::initializer_list<int> ids) {
  Racks racks;
  for (const int id : ids) racks[BrokerId(id)] = {};
  return racks;
}

// As three real brokers placed them: the topic began at 3,1 and 1,2.
TEST(TopicGrowth, PlacesNewPartitionsAsTheRealBrokerDoes) {  // K-CTL-18
  const TopicAssignment before{.topic_id = {},
                               .partitions = {{0, placed_on({3, 1})}, {1, placed_on({1, 2})}}};
  const auto brokers = without_racks({1, 2, 3});

  const auto after = grown(before, {.name = "t", .count = 4}, brokers);

  ASSERT_TRUE(after);
  EXPECT_EQ(after->partitions.at(0), placed_on({3, 1}));
  EXPECT_EQ(after->partitions.at(2), placed_on({2, 3}));
  EXPECT_EQ(after->partitions.at(3), placed_on({3, 2}));
}

TEST(TopicGrowth, RefusesWithTheRealBrokersWords) {  // K-API-37
  const TopicAssignment before{.topic_id = {},
                               .partitions = {{0, placed_on({3, 1})}, {1, placed_on({1, 2})}}};
  const auto brokers = without_racks({1, 2, 3});
  const auto refused = [&](std::int32_t count, std::vector<Replicas> placed = {}) {
    CreatePartitionsTopic wanted{.name = "t", .count = count};
    if (!placed.empty()) wanted.assignments.emplace();
    for (auto& replicas : placed) wanted.assignments->push_back({std::move(replicas)});
    return to_string(grown(before, wanted, brokers).error());
  };

  EXPECT_EQ(refused(1),
            "INVALID_PARTITIONS: Topic currently has 2 partitions, which is higher than the "
            "requested 1.");
  EXPECT_EQ(refused(2), "INVALID_PARTITIONS: Topic already has 2 partitions.");
  EXPECT_EQ(refused(3, {placed_on({9, 1})}),
            "INVALID_REPLICA_ASSIGNMENT: Unknown broker(s) in replica assignment: 9.");
  EXPECT_EQ(refused(4, {placed_on({3, 1})}),
            "INVALID_REPLICA_ASSIGNMENT: Increasing the number of partitions by 2 but 1 "
            "assignments provided.");
  EXPECT_TRUE(refused(3, {placed_on({3, 3})}).starts_with("INVALID_REPLICA_ASSIGNMENT: Duplicate"));
  EXPECT_TRUE(refused(3, {placed_on({3})}).starts_with("INVALID_REPLICA_ASSIGNMENT: Inconsistent"));
}

TEST(TopicGrowth, WaitsForPartitionsThatMove) {
  TopicAssignment before{.topic_id = {}, .partitions = {{0, placed_on({3, 1})}}};
  before.adding[0] = placed_on({3});

  EXPECT_TRUE(grown(before, {.name = "t", .count = 2}, without_racks({1, 2, 3}))
                  .is(ErrorCode::reassignment_in_progress));
}

}  // namespace
}  // namespace logquake::kafka
