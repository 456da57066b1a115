#include "models/broker/metadata/placement.h"

#include <gtest/gtest.h>

#include <string>

#include "models/broker/replication_facts.h"

namespace logquake::kafka {
namespace {

/// Seven partitions of three replicas on brokers 1, 2 and so on.
std::string placed_in(const std::vector<std::string>& racks) {
  Racks brokers;
  for (std::int32_t id = 0; const auto& rack : racks) brokers[BrokerId(++id)] = rack;
  const auto placed =
      place_replicas(brokers, {.partitions = 7, .replication_factor = 3, .start = 1, .shift = 1});
  if (!placed) return placed.error().message;
  std::string text;
  for (const auto& replicas : *placed) text += text_of_list(replicas);
  return text;
}

// What AdminUtils.assignReplicasToBrokers() of Kafka 3.7.0 answers.
TEST(Placement, AlternatesRacksAsTheRealBrokerDoes) {  // K-CTL-18
  EXPECT_EQ(placed_in({"a", "b", "a", "b", "c"}),
            "[2 1 5][5 2 3][3 5 4][4 3 5][1 4 5][2 1 5][5 1 2]");
  EXPECT_EQ(placed_in({"a", "a", "a", "b"}), "[4 1 2][2 4 3][3 4 2][1 4 2][4 3 1][2 4 3][3 4 2]");
  EXPECT_EQ(placed_in({"a", "b", ""}),
            "Not all brokers have rack information for replica rack aware assignment.");
}

}  // namespace
}  // namespace logquake::kafka
