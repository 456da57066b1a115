#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "scenarios/kafka/checkers/checkers.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

/// Two members of a group over two topics of two partitions.
Witness shared_by(const std::string& assignor, std::vector<kafka::TopicPartition> one,
                  std::vector<kafka::TopicPartition> other) {
  Witness witness(shares_are_even({{"g", assignor, {"a", "b"}}}));
  for (const auto& partition :
       std::vector<kafka::TopicPartition>{{"a", 0}, {"a", 1}, {"b", 0}, {"b", 1}})
    witness.state(kafka::LeaderElected{.partition = partition});
  witness.state(kafka::GroupAssigned{
      .group = "g",
      .shares = {{"1", "one", std::move(one)}, {"2", "other", std::move(other)}},
      .assignor = assignor,
      .topics = {"a", "b"}});
  witness.end();
  return witness;
}

TEST(SharesAreEven, OverAllTopicsWhereTheAssignorIsSticky) {  // K-INV-68
  EXPECT_EQ(shared_by("sticky", {{"a", 0}, {"a", 1}}, {{"b", 0}, {"b", 1}}).broken(), Clauses{});
  EXPECT_EQ(shared_by("sticky", {{"a", 0}, {"a", 1}, {"b", 0}}, {{"b", 1}}).told(),
            "K-INV-68: group g, generation 0: one gets 3 partitions and other gets 1\n");
}

TEST(SharesAreEven, InEachTopicWhereItIsRange) {
  EXPECT_EQ(shared_by("range", {{"a", 0}, {"b", 0}}, {{"a", 1}, {"b", 1}}).broken(), Clauses{});
  EXPECT_EQ(shared_by("range", {{"a", 0}, {"a", 1}}, {{"b", 0}, {"b", 1}}).broken(),
            Clauses{"K-INV-68"});
}

TEST(SharesAreEven, OnlyAmongMembersThatReadAlike) {
  const auto broken_by = [](const std::string& assignor, std::vector<std::string> topics) {
    return Witness(shares_are_even({{"g", "range", {"a"}}}))
        .state(
            kafka::GroupAssigned{.group = "g",
                                 .shares = {{"1", "one", {{"a", 0}, {"a", 1}}}, {"2", "other", {}}},
                                 .assignor = assignor,
                                 .topics = std::move(topics)})
        .broken();
  };

  EXPECT_EQ(broken_by("range", {"a"}), Clauses{"K-INV-68"});
  EXPECT_EQ(broken_by("range", {}), Clauses{}) << "one of them reads other topics";
  EXPECT_EQ(broken_by("sticky", {"a"}), Clauses{});
}

TEST(SharesAreEven, OnlyOnceACooperativeGroupHasHandedEverythingOut) {
  const auto halfway = shared_by("cooperative-sticky", {{"a", 0}, {"a", 1}}, {});
  EXPECT_EQ(halfway.broken(), Clauses{});
  EXPECT_EQ(halfway.unknowns().size(), 1U) << "nothing was judged";
  EXPECT_EQ(shared_by("cooperative-sticky", {{"a", 0}, {"a", 1}, {"b", 0}, {"b", 1}}, {}).broken(),
            Clauses{"K-INV-68"});
}

}  // namespace
}  // namespace logquake::scenario
