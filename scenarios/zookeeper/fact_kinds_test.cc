#include "scenarios/zookeeper/fact_kinds.h"

#include <gtest/gtest.h>

#include "harness/scenario/fact_kinds_testing.h"

namespace logquake::scenario {
namespace {

TEST(ZookeeperFactKinds, AreAllThatItsModelsDeclare) {
  EXPECT_EQ(zookeeper_fact_kinds(), declared_fact_kinds({"models/zookeeper"}));
}

TEST(ZookeeperFactKinds, HaveASentenceEach) {
  EXPECT_EQ(sim::without_sentence(zookeeper_facts()), std::vector<std::string>());
}

}  // namespace
}  // namespace logquake::scenario
