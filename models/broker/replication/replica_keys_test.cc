#include "models/broker/replication/replica_keys.h"

#include <gtest/gtest.h>

namespace logquake::kafka {
namespace {

TEST(ReplicaKeys, CountUpAndAreListedByName) {
  ReplicaKeys keys;

  for (const auto* name : {"b-0", "a-10", "b-0", "a-2"}) keys.of(*parse_topic_partition(name));

  EXPECT_EQ(keys.find("a", 10), ReplicaKey(1));
  EXPECT_EQ(keys.find("a", 0), std::nullopt);
  EXPECT_EQ(keys.find("c", 0), std::nullopt);
  EXPECT_EQ(keys.all(), (std::vector{ReplicaKey(2), ReplicaKey(1), ReplicaKey(0)}));
}

}  // namespace
}  // namespace logquake::kafka
