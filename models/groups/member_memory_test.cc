#include "models/groups/member_memory.h"

#include <gtest/gtest.h>

#include <vector>

namespace logquake::kafka {
namespace {

TEST(MemberMemory, TellsInWhichGenerationItLastHadItsPartitions) {  // K-CON-5
  const std::vector<TopicPartition> partitions{{"t", 0}, {"t", 2}};
  for (const auto name : {sticky_assignor, cooperative_sticky_assignor}) {
    const auto& assignor = *find_assignor(name);
    const bool is_eager = name == sticky_assignor;
    MemberMemory memory;
    memory.on_assigned(assignor, {{"t", 1}}, Generation(3));
    memory.on_assigned(assignor, partitions, Generation(4));

    const auto offer =
        memory.subscription(assignor, {"t"}, is_eager ? std::vector<TopicPartition>{} : partitions);

    const auto member = read_member(assignor, "m", {}, offer);
    EXPECT_EQ(member.owned, partitions) << name;
    EXPECT_EQ(member.owned_generation, Generation(4)) << name;
  }
}

}  // namespace
}  // namespace logquake::kafka
