#include "harness/testing/property_tally.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

report::RunReport case_that_is(report::Verdict verdict) {
  report::RunReport report;
  report.verdict = verdict;
  report.stop = "no record was acknowledged";
  return report;
}

TEST(PropertyTally, IsUnknownWhereMostCasesProvedNothing) {
  PropertyTally tally;
  tally.add(case_that_is(report::Verdict::passed));
  tally.add(case_that_is(report::Verdict::unknown));
  EXPECT_FALSE(tally.is_too_idle());

  tally.add(case_that_is(report::Verdict::unknown));

  EXPECT_TRUE(tally.is_too_idle());
  EXPECT_EQ(tally.text(),
            "UNKNOWN: 2 of 3 cases proved nothing, the first because no record was acknowledged");
}

TEST(PropertyTally, AddsUpTheHarmOfItsCases) {
  auto lossy = case_that_is(report::Verdict::passed);
  lossy.flows.push_back({.kind = "produce",
                         .from = "producers",
                         .to = "topic t",
                         .unit = "record",
                         .total = 3,
                         .lost = 3,
                         .causes = {{report::Harm::loss, 3, "acks=1"}}});
  PropertyTally tally;

  for (const auto& each : {lossy, lossy, case_that_is(report::Verdict::passed)}) tally.add(each);

  EXPECT_EQ(tally.text(),
            "DATA LOSS: 6 records in 2 of 3 runs "
            "(acks=1). PASSED, because this configuration allows it; --forbid loss fails on it. 3 "
            "cases judged");
}

}  // namespace
}  // namespace logquake::scenario
