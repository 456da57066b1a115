#include "harness/hunt/program_runs.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "harness/hunt/coverage.h"
#include "harness/run/program_testing.h"

namespace logquake::scenario::program_testing {
namespace {

TEST(ProgramRuns, RepeatTheFirstSeedOneInFiftyAndEachFailure) {
  const auto starts_of = [](std::uint64_t seed, std::int32_t exit_code) {
    FakePrograms fake{.exit_code = exit_code};
    ProgramJournal journal;
    EXPECT_EQ(
        exit_code_of(run_in_hunt(job(), {.seed = seed}, {.first = 7}, journal).report.verdict),
        exit_code);
    return fake.starts;
  };

  EXPECT_EQ(starts_of(7, 0), 2);
  EXPECT_EQ(starts_of(8, 0), 1);
  EXPECT_EQ(starts_of(57, 0), 2);
  EXPECT_EQ(starts_of(8, 1), 2);
}

TEST(ProgramRuns, MustReachTheProbesThatTheyDeclare) {
  using Probes = std::vector<std::string>;
  const auto missing = [](const Probes& sets, const Probes& required = {}) {
    Campaign campaign;
    campaign.scenarios = {campaign_scenario_of(job(sets))};
    EXPECT_TRUE(*parse_campaign(to_line(campaign)) == campaign);
    HuntedRun hunted;
    hunted.probes = {{"job.paid", {.held = 1}}, {"job.retried", {.failed = 1}}};
    Coverage coverage(campaign);
    coverage.add(0, hunted);
    return coverage.missing(campaign, required);
  };

  EXPECT_EQ(missing({}), Probes{"job.retried"});
  EXPECT_EQ(missing({}, {"job.*"}), Probes{"job.retried"});
  EXPECT_EQ(missing({}, {"silent.*"}), Probes{"silent.*"});
  EXPECT_EQ(missing({"probes.require=['job.paid', 'job.typo']"}), Probes{"job.typo"});
  EXPECT_EQ(missing({"probes.except=['job.paid']"}), Probes{"job.retried"});
  EXPECT_EQ(missing({"probes.except=['job.retried']"}), Probes{});
}

}  // namespace
}  // namespace logquake::scenario::program_testing
