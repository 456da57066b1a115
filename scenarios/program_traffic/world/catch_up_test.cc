#include "scenarios/program_traffic/world/catch_up.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <functional>

namespace logquake::scenario::traffic {
namespace {

using Sample = CatchUp::Sample;

const CatchUp::Options only_leads_to{.expects_only_leads_to = true};
const Lag some_lag{"app", "g", {"in", 0}, 3, 5};

/// `change` is called every second.
std::int64_t seconds_waited(const CatchUp::Options& options, Sample sample,
                            const std::function<void(Sample&)>& change = {}) {
  CatchUp catch_up(options);
  for (; sample.now < Instant(1h); sample.now += 1s) {
    if (change) change(sample);
    if (catch_up.is_over(sample)) break;
  }
  return sample.now.time_since_epoch() / 1s;
}

void keep_writing(Sample& sample) { sample.last_activity = sample.now; }

TEST(ProgramCatchUp, EndsSoonWhenAllHasArrived) {
  EXPECT_EQ(seconds_waited(only_leads_to, {}), 6);
  EXPECT_EQ(seconds_waited({}, {}), 15);
}

TEST(ProgramCatchUp, WaitsForTheNextPoll) {
  EXPECT_GT(seconds_waited({}, {.poll_interval = 2min}), 120);
  EXPECT_GT(seconds_waited(only_leads_to, {.poll_interval = 2min, .missing = {1, 1}}), 120);
}

TEST(ProgramCatchUp, GivesUpOnLostOutputs) {
  EXPECT_EQ(seconds_waited(only_leads_to, {.missing = {1, 1}}), 75);
  EXPECT_EQ(seconds_waited(only_leads_to, {.missing = {1, 1}, .has_had_faults = true}), 330);
}

TEST(ProgramCatchUp, WaitsWhileOutputsKeepArriving) {
  const auto drain = [](Sample& sample) {
    sample.missing.all = sample.missing.due = 10 - sample.now.time_since_epoch() / 1min;
  };

  EXPECT_EQ(seconds_waited(only_leads_to, {}, drain), 600);
}

TEST(ProgramCatchUp, OutlastsClientTimeoutsForAStuckProgram) {
  Sample stuck{.has_unfinished_work = true, .due_lags = {some_lag}};
  EXPECT_EQ(seconds_waited(only_leads_to, stuck), 330);

  stuck.has_had_faults = true;
  EXPECT_EQ(seconds_waited(only_leads_to, stuck), 330);
  EXPECT_EQ(seconds_waited({.settle = 20s}, stuck), 18);

  stuck.have_all_exited = true;
  EXPECT_EQ(seconds_waited(only_leads_to, stuck), 6);
}

TEST(ProgramCatchUp, EndsProgramsThatWriteForEver) {
  EXPECT_EQ(seconds_waited(only_leads_to, {.missing = {3, 0}}, keep_writing), 30);
  EXPECT_EQ(seconds_waited({}, {}, keep_writing), 330);
}

}  // namespace

}  // namespace logquake::scenario::traffic
