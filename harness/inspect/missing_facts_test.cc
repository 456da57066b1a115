#include "harness/inspect/missing_facts.h"

#include <gtest/gtest.h>

#include <fstream>
#include <vector>

#include "reports/html/html_report.h"
#include "reports/machine/json_report.h"
#include "reports/text/text_report.h"
#include "sim/base/format.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

constexpr int facts = 3000;

sim::RecordedFact fact_of(int number) {
  const bool is_followed = number % 50 == 0;
  // Two rows of causes run through the whole, and each fact names a few more kinds than one.
  return {
      .id = sim::EventId(number * 3),
      .cause = sim::EventId(number > 2 ? (number - 2) * 3 : 0),
      .at = Instant(1ms * number),
      .node = format("node-{}", number % 2 + 1),
      .kind = is_followed ? "trial.turned" : format("trial.step-{}", number / 40 % 3),
      .level = is_followed ? sim::Level::info : sim::Level::debug,
      .sentence = format("node-{} takes \"step\" {}\n", number % 2 + 1, number),
      .subject = format("thing {}", number % 3),
      .state = format("at {}", number),
      .fields_json = format(R"({{"zeta":{},"alpha":[1,2],"of":{{"a":null,"b":"x y"}}}})", number),
      .fields_line = format("zeta={} alpha=[1 2] of=(a=- b=x y)", number),
      .about = {sim::Subject::Kind::thing, format("thing {}", number % 3)}};
}

report::RunReport whole_report() {
  report::RunReport report;
  report.scenario = "long";
  report.verdict = report::Verdict::violated;
  report.simulated = 3100ms;
  report.nodes = {{"node-1", "node"}, {"node-2", "node"}};
  for (int number = 1; number <= facts; ++number) report.facts.push_back(fact_of(number));
  report.facts_stated = facts;
  report.violations = {{.checker = "steps",
                        .clause = "T-1",
                        .message = "a step too many",
                        .at = Instant(2990ms),
                        .facts = {sim::EventId(301), sim::EventId(1503), sim::EventId(2990 * 3)},
                        .detail = {}}};
  report.anomalies = {{"steps", "T-2", "an odd step", 2, {sim::EventId(777 * 3)}}};
  return report;
}

report::RunReport thinned(report::RunReport report) {
  report.facts_left_out = static_cast<std::int64_t>(std::erase_if(
      report.facts, [](const sim::RecordedFact& fact) { return fact.level < sim::Level::info; }));
  return report;
}

class MissingFactsTest : public ::testing::Test {
 protected:
  void write(const report::RunReport& report) {
    std::ofstream file(path_, std::ios::binary);
    report::write_trace(file, report);
  }
  const sim::testing::ScratchFolder folder_{"missing-facts"};
  const std::string path_ = folder_ / "trace.jsonl";
};

TEST_F(MissingFactsTest, LetReportsBeWhatTheyAreWithAllFacts) {
  const auto whole = whole_report();
  write(whole);
  auto report = thinned(whole);
  ASSERT_NE(report::html_page(report, {}), report::html_page(whole, {}));

  ASSERT_TRUE(read_missing_facts(path_, sim::Level::debug, report));

  EXPECT_EQ(report::html_page(report, {}), report::html_page(whole, {}));
  EXPECT_EQ(report::text_report(report, {}), report::text_report(whole, {}));
  EXPECT_EQ(report.facts_left_out + std::ssize(report.facts), facts);
  EXPECT_LT(report.facts.size(), 1000U) << "only what is told";
}

TEST_F(MissingFactsTest, AreThoseOfTheLevelsThatWereKept) {
  const auto whole = whole_report();
  write(whole);
  auto report = thinned(whole);

  ASSERT_TRUE(read_missing_facts(path_, sim::Level::info, report));

  EXPECT_EQ(report.facts.size(), thinned(whole).facts.size());
  std::int64_t counted = 0;
  for (const auto& [node, counts] : report.activity) {
    for (const auto count : counts) counted += count;
  }
  EXPECT_EQ(counted, std::ssize(report.facts));
}

TEST_F(MissingFactsTest, AreAllThoseOfNeededKinds) {
  const auto whole = whole_report();
  write(whole);
  auto report = thinned(whole);
  const auto of_kind = [](const report::RunReport& run) {
    std::vector<sim::EventId> ids;
    for (const auto& fact : run.facts) {
      if (fact.kind == "trial.step-1") ids.push_back(fact.id);
    }
    return ids;
  };

  ASSERT_TRUE(read_missing_facts(path_, sim::Level::debug, report, {"trial.step-1"}));

  EXPECT_EQ(of_kind(report), of_kind(whole));
  EXPECT_LT(report.facts.size(), whole.facts.size());
}

TEST_F(MissingFactsTest, AreNotLookedForWhereNothingWasLeftOut) {
  auto report = whole_report();

  EXPECT_TRUE(read_missing_facts(folder_ / "nobody", sim::Level::debug, report));

  EXPECT_EQ(report.facts.size(), std::size_t{facts});
  EXPECT_TRUE(report.activity.empty());
}

}  // namespace
}  // namespace logquake::scenario
