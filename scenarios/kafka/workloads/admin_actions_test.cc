#include "scenarios/kafka/workloads/admin_actions.h"

#include <gtest/gtest.h>

#include "harness/document/document.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {
namespace {

TEST(AdminOrder, HasASubjectAndWords) {
  const auto order = read_order("orders  retention.ms=60000 segment.bytes= unclean");

  ASSERT_TRUE(order);
  EXPECT_EQ(order->subject, "orders");
  EXPECT_EQ(order->words, (std::map<std::string, std::string>{
                              {"retention.ms", "60000"}, {"segment.bytes", ""}, {"unclean", ""}}));
  EXPECT_FALSE(read_order(" "));
  EXPECT_FALSE(read_order("orders to=1 to=2"));
}

KafkaPlan plan_under(const std::string& invoke) {
  Problems problems("s.toml");
  const auto document = parse_document("[[fault]]\nat = \"1s\"\ninvoke = " + invoke, problems);
  KafkaPlan plan;
  plan.durability = {.replicas = 3, .min_insync_replicas = 2};
  prepare_for(orders_in(*document), plan);
  return plan;
}

TEST(AdminOrder, HasBrokersFollowSettingsThatChange) {
  EXPECT_TRUE(plan_under(R"({ action = "set-topic", argument = "t segment.bytes=" })")
                  .cluster.follows_settings);
  EXPECT_FALSE(plan_under(R"({ action = "grow-topic", argument = "t partitions=2" })")
                   .cluster.follows_settings);
}

// Checkers must not promise more than the least safe moment allows.
TEST(AdminOrder, MakesNothingSaferThanItIsMeanwhile) {
  const auto alone = plan_under(R"({ action = "move-partition", argument = "t-0 to=2" })");
  EXPECT_EQ(alone.durability.replicas, 1);
  const auto lax = plan_under(R"({ action = "set-topic", argument = "t min.insync.replicas=1" })");
  EXPECT_EQ(lax.durability.min_insync_replicas, 1);
  EXPECT_TRUE(plan_under(R"({ action = "elect-leader", argument = "t-0 unclean" })")
                  .durability.unclean_leader_election);
}

}  // namespace
}  // namespace logquake::scenario
