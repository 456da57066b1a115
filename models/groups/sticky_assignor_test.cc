// recorded_assignments_test.cc compares with the Java client; here is what the rules promise.
#include "models/groups/sticky_assignor.h"

#include <gtest/gtest.h>

#include <set>

#include "sim/base/format.h"
#include "sim/random.h"

namespace logquake::kafka {
namespace {

GroupMember member(std::string id, std::vector<std::string> topics,
                   std::vector<TopicPartition> owned = {}, Generation generation = no_generation) {
  return {std::move(id), {}, std::move(topics), std::move(owned), generation, generation};
}

std::string shown(const Assignments& assignments) {
  std::string text;
  for (const auto& [id, partitions] : assignments) {
    text += id + ":";
    for (const auto& partition : partitions) text += " " + to_string(partition);
    text += "\n";
  }
  return text;
}

TEST(StickyAssignor, MovesOnlyWhatANewMemberNeeds) {
  const Generation one{1};
  const std::vector<GroupMember> members{member("a", {"t"}, {{"t", 0}, {"t", 2}, {"t", 4}}, one),
                                         member("b", {"t"}, {{"t", 1}, {"t", 3}, {"t", 5}}, one),
                                         member("c", {"t"})};

  EXPECT_EQ(shown(assign_stickily({{"t", 6}}, members)),
            "a: t-0 t-2\n"
            "b: t-1 t-3\n"
            "c: t-4 t-5\n");
}

TEST(CooperativeAssignor, HandsOutNothingThatAnotherHasYetToGiveUp) {
  const Generation one{1};
  std::vector<GroupMember> members{member("a", {"t"}, {{"t", 0}, {"t", 1}, {"t", 2}}, one),
                                   member("b", {"t"})};

  EXPECT_EQ(shown(assign_cooperatively({{"t", 4}}, members)),
            "a: t-0 t-1\n"
            "b: t-3\n")
      << "t-2 is nobody's in this round";

  members = {member("a", {"t"}, {{"t", 0}, {"t", 1}}, Generation{2}),
             member("b", {"t"}, {{"t", 3}}, Generation{2})};
  EXPECT_EQ(shown(assign_cooperatively({{"t", 4}}, members)),
            "a: t-0 t-1\n"
            "b: t-3 t-2\n");
}

TEST(StickyAssignor, BelievesTheNewestGeneration) {  // K-ASG-5
  const std::vector<GroupMember> members{member("a", {"t"}, {{"t", 0}}, Generation{3}),
                                         member("b", {"t"}, {{"t", 0}, {"t", 1}}, Generation{4})};

  EXPECT_EQ(shown(assign_stickily({{"t", 2}}, members)),
            "a: t-1\n"
            "b: t-0\n");
}

TEST(StickyAssignor, KeepsNoPartitionThatIsGone) {
  EXPECT_EQ(
      shown(assign_stickily({{"t", 1}}, {member("a", {"t"}, {{"t", 0}, {"t", 7}, {"u", 0}})})),
      "a: t-0\n");
}

// Drawn groups whose members want any topics: each partition has one owner who wants it, nobody
// could take one from a member that has two more, and a second round changes nothing.
// K-INV-68.
TEST(StickyAssignor, IsCompleteEvenAndStable) {
  sim::Random random(11);
  for (int round = 0; round < 400; ++round) {
    SCOPED_TRACE(round);
    std::map<std::string, std::int32_t> counts;
    for (const char* topic : {"t", "u", "v"})
      counts[topic] = static_cast<std::int32_t>(random.below(7));
    std::vector<GroupMember> members;
    const auto size = 1 + random.below(6);
    for (std::uint64_t i = 0; i < size; ++i) {
      members.push_back(member(format("m{}", i), {}));
      for (const auto& [topic, count] : counts) {
        if (random.chance({1, 2})) members.back().topics.push_back(topic);
      }
    }

    const auto first = assign_stickily(counts, members);

    std::map<TopicPartition, std::string> owners;
    for (auto& each : members) {
      const std::set<std::string> topics(each.topics.begin(), each.topics.end());
      for (const auto& partition : first.at(each.member_id)) {
        EXPECT_TRUE(owners.emplace(partition, each.member_id).second) << to_string(partition);
        EXPECT_TRUE(topics.contains(partition.topic)) << each.member_id;
      }
      each.owned = first.at(each.member_id);
      each.owned_generation = each.generation = Generation{1};
    }
    for (const auto& each : members) {
      for (const auto& topic : each.topics) {
        for (std::int32_t i = 0; i < counts.at(topic); ++i) {
          const auto& owner = owners.at({topic, i});
          EXPECT_LE(first.at(owner).size(), first.at(each.member_id).size() + 1);
        }
      }
    }
    EXPECT_EQ(assign_stickily(counts, members), first);
    EXPECT_EQ(assign_cooperatively(counts, members), first);
  }
}

}  // namespace
}  // namespace logquake::kafka
