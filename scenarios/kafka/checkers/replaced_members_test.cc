#include <gtest/gtest.h>

#include <string>

#include "harness/scenario/checker_testing.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

kafka::GroupMemberReplaced replacement(const std::string& before, const std::string& member) {
  return {.group = "g", .before = before, .member = member};
}
kafka::client::PartitionsAssigned share_of(const std::string& member) {
  return {.group = "g", .member = member};
}

TEST(ReplacedMembersStayGone, BreaksWhereOneIsReplacedTwice) {  // K-INV-64, K-GRP-15
  const auto broken_after = [](const std::string& before) {
    return Witness(replaced_members_stay_gone())
        .state(replacement("1", "2"))
        .state(share_of("2"))
        .state(replacement(before, "3"))
        .state(share_of("3"))
        .end()
        .broken();
  };

  EXPECT_EQ(broken_after("2"), Clauses{});
  EXPECT_EQ(broken_after("1"), Clauses{"K-INV-64"});
}

TEST(ReplacedMembersStayGone, CountsNoReplacementThatWasNeverStored) {
  Witness witness(replaced_members_stay_gone());

  witness.state(replacement("1", "2"));  // its coordinator dies
  witness.state(replacement("1", "3")).state(replacement("3", "1")).state(share_of("3"));
  witness.state(replacement("1", "4")).state(share_of("4")).end();

  EXPECT_EQ(witness.broken(), Clauses{});
}

}  // namespace
}  // namespace logquake::scenario
