#include "harness/testing/hunt_passes.h"

#include <gtest/gtest.h>

#include <fstream>

#include "harness/run/program_preflight.h"
#include "harness/run/program_testing.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario::program_testing {
namespace {

class HuntPasses : public ::testing::Test {
 protected:
  ::testing::AssertionResult hunt_job(HuntPassesOptions options) const {
    std::ofstream(folder_ / "job.toml") << job_toml;
    options.seeds = 2;
    options.store = folder_ / "store";
    return hunt_passes(folder_ / "job.toml", job_catalog(), options);
  }

  sim::testing::ScratchFolder folder_{"hunt-passes"};
};

TEST_F(HuntPasses, NeedsTheOptInForPrograms) {
  const auto result = hunt_job({});

  EXPECT_FALSE(result);
  EXPECT_PRED_FORMAT2(::testing::IsSubstring, "needs {.allow_programs = true}", result.message());
}

TEST_F(HuntPasses, JudgesARealProgram) {
  if (const auto problems = launch_problems(job()); !problems.empty()) GTEST_SKIP() << problems;

  const auto failed =
      hunt_job({.allow_programs = true, .sets = {"program.0.command.0=/bin/false"}});

  EXPECT_FALSE(failed);
  for (const auto* part : {"job.succeeds must always hold", "shrink: logquake shrink /"})
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, part, failed.message());
  EXPECT_TRUE(hunt_job({.allow_programs = true}));
  EXPECT_FALSE(AllowPrograms::is_active());
}

}  // namespace
}  // namespace logquake::scenario::program_testing
