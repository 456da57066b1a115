#include "scenarios/zookeeper/views/ensemble_view.h"

#include <gtest/gtest.h>

#include <string>

#include "models/zookeeper/ensemble_facts.h"
#include "scenarios/zookeeper/checkers/ensemble_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::z;
using Nodes = std::set<std::string>;

/// Three servers that have started and look for a leader.
class EnsembleViewTest : public ::testing::Test {
 protected:
  EnsembleViewTest() {
    for (const std::string node : {"a", "b", "c"}) {
      state(node, sim::NodeStarted{.node = node, .life = 1});
      state(node, zookeeper::ElectionStarted{1, z(0, 0), 0});
    }
  }

  template <sim::FactLike Fact>
  void state(const std::string& node, const Fact& fact) {
    view.on_fact({.node_name = node, .type = &sim::fact_type<Fact>, .fact = &fact});
  }
  void serve(const std::string& node, const std::string& mode, std::uint64_t digest = 0) {
    state(node, zookeeper::ServingStarted{mode, 1, z(1, 1), digest});
  }

  EnsembleView view{testing::three_servers()};
};

TEST_F(EnsembleViewTest, KnowsWhoLeadsAndWhoFollows) {
  EXPECT_EQ(view.leader(), std::nullopt);

  serve("b", "leader");
  serve("a", "follower");

  EXPECT_EQ(view.leader(), "b");
  EXPECT_EQ(view.followers(), Nodes{"a"});
  state("", sim::NodeCrashed{.node = "b"});
  EXPECT_EQ(view.leader(), std::nullopt);
}

TEST_F(EnsembleViewTest, TellsWhatTheyDoNotAgreeOn) {  // Z-INV-25
  serve("a", "leader");
  serve("b", "follower");

  EXPECT_EQ(view.disagreement({}), "c is not serving clients");
  EXPECT_EQ(view.disagreement({"c"}), std::nullopt);
  serve("c", "follower", 7);
  EXPECT_EQ(view.disagreement({}),
            "a is at zxid 0x100000001 and c at 0x100000001, with a different state");
}

TEST_F(EnsembleViewTest, KnowsWhoWaitsForTheOthers) {  // Z-DI-4
  const zookeeper::ElectionDecided elected{"leading", 3, 1};
  EXPECT_EQ(view.waiting(), Nodes{});

  state("c", elected);
  EXPECT_EQ(view.waiting(), Nodes{"c"});

  serve("c", "leader");
  EXPECT_EQ(view.waiting(), Nodes{});
}

}  // namespace
}  // namespace logquake::scenario
