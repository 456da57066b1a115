#include <gtest/gtest.h>

#include "harness/testing/test_tally.h"

namespace logquake::scenario {
namespace {

report::RunReport case_that_is(report::Verdict verdict) {
  report::RunReport report;
  report.verdict = verdict;
  report.stop = "no record was acknowledged";
  return report;
}

TEST(PropertyTally, FailsWhereMostCasesWereDiscarded) {
  PropertyTally tally;
  tally.add(summary_of_case(case_that_is(report::Verdict::passed)));
  tally.add(summary_of_case(case_that_is(report::Verdict::unknown)));
  EXPECT_TRUE(tally.has_passed());

  tally.add(summary_of_case(case_that_is(report::Verdict::unknown)));

  EXPECT_FALSE(tally.has_passed());
  EXPECT_EQ(tally.text(),
            "UNKNOWN: 3 cases, 2 discarded, 0 faults; no harm\n"
            "Most cases were discarded, the first because no record was acknowledged");
}

TEST(PropertyTally, FailsUntilEachStepHasSucceededOnce) {
  PropertyTally tally;
  for (int cases = 0; cases < 3; ++cases)
    tally.add({.steps = {{"kill crashed", "nobody is down"}}});
  EXPECT_FALSE(tally.has_passed());

  tally.add({.steps = {{"kill crashed", ""}}});

  EXPECT_TRUE(tally.has_passed());
}

TEST(PropertyTally, AddsUpTheHarmOfItsCases) {
  auto lossy = case_that_is(report::Verdict::passed);
  lossy.flows.push_back({.kind = report::PipelineStage::produce,
                         .from = "producers",
                         .to = "topic t",
                         .unit = "record",
                         .total = 3,
                         .lost = 3,
                         .causes = {{report::Harm::loss, 3, "acks=1"}}});
  PropertyTally tally;

  for (const auto& each : {lossy, lossy, case_that_is(report::Verdict::passed)})
    tally.add(summary_of_case(each));

  EXPECT_EQ(tally.text(),
            "PASSED: 3 cases, 0 discarded, 0 faults; allowed data loss: 6 records in 2 of 3 runs "
            "(acks=1)");
}

}  // namespace
}  // namespace logquake::scenario
