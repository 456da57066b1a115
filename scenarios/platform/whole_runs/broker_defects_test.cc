// Defects of brokers whose stories are scenarios of the library: each passes without its defect,
// and breaks the clause with it.
#include <gtest/gtest.h>

#include <string>

#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "models/broker/defects.h"
#include "models/broker/replication_defects.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

struct BrokerStory {
  std::string file;  // below scenarios/library
  sim::Defect defect;
  std::string clause;
};
void PrintTo(const BrokerStory& story, std::ostream* out) { *out << story.defect.name; }

class BrokerDefects : public ::testing::TestWithParam<BrokerStory> {
 protected:
  BrokerDefects() { catalog_.add(kafka_kit()); }

  report::RunReport told(std::vector<std::string> defects) {
    const auto path = LOGQUAKE_SOURCE_DIR + "/scenarios/library/" + GetParam().file;
    Problems problems(path);
    Overrides overrides;
    overrides.defects = std::move(defects);
    const auto scenario = load_scenario(path, catalog_, overrides, problems);
    EXPECT_TRUE(scenario.has_value()) << problems.to_text();
    return run(*scenario, {.seed = 1}).report;
  }

  Catalog catalog_;
};

TEST_P(BrokerDefects, BreakTheirClauseAndNothingElseDoes) {
  EXPECT_EQ(told({}).verdict, report::Verdict::passed);

  const auto broken = told({std::string(GetParam().defect.name)});

  ASSERT_EQ(broken.verdict, report::Verdict::violated);
  EXPECT_EQ(broken.violations.front().clause, GetParam().clause);
}

INSTANTIATE_TEST_SUITE_P(
    Kafka, BrokerDefects,
    ::testing::Values(
        BrokerStory{"defects/hasty-handover.toml", kafka::hasty_handover, "K-INV-5"},
        BrokerStory{"defects/torn-batch.toml", kafka::high_watermark_unclamped, "K-INV-8"},
        BrokerStory{"defects/forgotten-overrides.toml", kafka::overrides_forgotten, "K-REP-26"},
        BrokerStory{"defects/early-answer.toml", kafka::loads_nothing, "K-GRP-7"},
        BrokerStory{"defects/coordinator-after-a-comeback.toml", kafka::replacement_unstored,
                    "K-GRP-18"},
        BrokerStory{"defects/coordinator-after-a-comeback.toml", kafka::no_expiry_taken_for_one,
                    "K-INV-62"},
        BrokerStory{"regressions/static-members.toml", kafka::instance_forgotten, "K-GRP-15"}));

}  // namespace
}  // namespace logquake::scenario
