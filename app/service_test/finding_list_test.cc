#include "app/service_test/finding_list.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "reports/deviation_text.h"

namespace logquake::scenario::service_test::finding_list_test {
namespace {

TestResult result_with(const std::vector<Deviation>& deviations) {
  TestResult result;
  auto& runs = result.inputs.emplace_back().other_runs;
  FindingList list(result);
  for (const auto& each : deviations) {
    Attempt attempt{.fault = std::string(name_of(each.kind))};
    attempt.trial.plan.inputs.emplace_back();
    runs.push_back(list.record({.deviations = {each}}, attempt));
  }
  list.finish();
  return result;
}

TEST(FindingList, JoinsAPartOfAStuckInputToItInEitherOrder) {
  const report::Difference left{.reason = report::Difference::Reason::left_over};
  const Deviation stuck{.kind = Deviation::Kind::stuck, .differences = {{}, left}};
  Deviation part{.kind = Deviation::Kind::new_outcome, .differences = {left}};

  for (const auto& result : {result_with({stuck, part}), result_with({part, stuck})}) {
    ASSERT_EQ(result.findings.size(), 1U);
    EXPECT_EQ(result.findings[0].kind, Deviation::Kind::stuck);
    EXPECT_EQ(result.findings[0].other_faults, std::vector{std::string(name_of(part.kind))});
    for (const auto& run : result.inputs[0].other_runs) EXPECT_EQ(run.finding, 1);
  }

  part.differences[0].field = "status";
  EXPECT_EQ(result_with({part, stuck}).findings.size(), 2U);
}

}  // namespace
}  // namespace logquake::scenario::service_test::finding_list_test
