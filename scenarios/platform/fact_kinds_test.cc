
#include <gtest/gtest.h>

#include "harness/scenario/fact_kinds_testing.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/platform_kit.h"

namespace logquake::scenario {
namespace {

TEST(KafkaFactKinds, AreAllThatItsModelsDeclare) {
  auto declared = declared_fact_kinds(
      {"models/broker", "models/client", "models/connect", "models/database", "models/postgres",
       "models/groups", "models/kraft", "models/protocol", "models/tools", "models/zookeeper",
       "scenarios/common", "scenarios/connect", "scenarios/database", "scenarios/kafka",
       "scenarios/platform", "scenarios/share"});
  std::erase_if(declared, [](const std::string& kind) { return kind.starts_with("recipe."); });

  EXPECT_EQ(kafka_kit()->fact_kinds(), declared);
}

TEST(KafkaFactKinds, HaveASentenceEach) {
  EXPECT_EQ(sim::without_sentence(facts_of(kafka_systems())), std::vector<std::string>());
}

}  // namespace
}  // namespace logquake::scenario
