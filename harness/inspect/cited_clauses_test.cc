#include "harness/inspect/cited_clauses.h"

#include <gtest/gtest.h>

#include "harness/scenario/catalog.h"
#include "harness/scenario/trial_kit.h"

namespace logquake::scenario {
namespace {

class CitedClauses : public testing::Test {
 protected:
  CitedClauses() {
    catalog.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library").call_program("bin/quake");
  }

  Catalog catalog = trial_catalog();
  report::RunReport report;
};

TEST_F(CitedClauses, ComeWithTheirTextOnceEach) {
  report.violations.push_back({.checker = "replicas-agree", .clause = "K-INV-2"});
  report.promises.push_back({.checker = "replicas-agree", .clause = "K-INV-2"});
  report.anomalies.push_back({.checker = "acked-records-survive", .clause = "K-API-3"});

  const auto texts = cited_clauses(report, &catalog);

  ASSERT_EQ(texts.size(), 2U);
  EXPECT_NE(texts[0].text.find("\nK-API-3b "), std::string::npos) << "all parts";
  EXPECT_EQ(texts[1].name, "K-INV-2");
  EXPECT_TRUE(texts[1].sentence.starts_with("Below their high watermarks")) << texts[1].sentence;
  EXPECT_NE(texts[1].text.find("any two replicas"), std::string::npos);
  EXPECT_TRUE(texts[1].source.starts_with("docs/spec/kafka.md, ")) << texts[1].source;
  EXPECT_EQ(texts[1].command, "bin/quake explain K-INV-2");
}

TEST_F(CitedClauses, OfAUsersModelAreWhatItsCheckerSays) {
  report.violations.push_back({.checker = "few-ticks", .clause = "T-1"});

  const auto texts = cited_clauses(report, &catalog);

  ASSERT_EQ(texts.size(), 1U);
  EXPECT_EQ(texts[0].sentence, "the nodes tick fewer than `below` times");
  EXPECT_TRUE(texts[0].text.empty());
}

TEST_F(CitedClauses, ThatNobodyKnowsAreLeftOut) {
  report.violations.push_back({.checker = "few-ticks", .clause = "Q-INV-9"});
  report.violations.push_back({.checker = "few-ticks", .clause = ""});

  EXPECT_TRUE(cited_clauses(report, &catalog).empty());
  EXPECT_TRUE(cited_clauses(report, nullptr).empty());
}

}  // namespace
}  // namespace logquake::scenario
