#include "scenarios/kafka/views/inherited_shares.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

TEST(InheritedShares, AreEmptyWhereANewLifeGetsNothingWithoutARebalance) {  // K-GRP-15
  InheritedShares shares;
  std::int64_t last = 0;
  const auto is_empty_after = [&]<class Fact>(const Fact& fact) {
    shares.on_fact({.id = sim::EventId(++last),
                    .node_name = "consumer-1",
                    .type = &sim::fact_type<Fact>,
                    .fact = &fact});
    return shares.are_empty("g");
  };
  const kafka::client::PartitionsAssigned nothing{.group = "g"};

  is_empty_after(kafka::GroupAssigned{.group = "g"});
  EXPECT_FALSE(is_empty_after(nothing)) << "it joins again when it hears of partitions";
  is_empty_after(sim::NodeStarted{.node = "consumer-1", .life = 2});
  EXPECT_TRUE(is_empty_after(nothing));
  is_empty_after(kafka::GroupAssigned{.group = "g"});
  EXPECT_FALSE(is_empty_after(nothing));
}

}  // namespace
}  // namespace logquake::scenario
