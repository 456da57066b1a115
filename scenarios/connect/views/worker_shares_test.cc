#include "scenarios/connect/views/worker_shares.h"

#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/connect/facts.h"
#include "scenarios/connect/checkers/checkers.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

Clauses broken_by_joining_with(std::vector<std::string> tasks, bool was_cut_off, bool has_stopped) {
  Witness witness(tasks_run_once());
  witness.state(connect::WorkerStarted{}).state(connect::TaskStarted{.connector = "sink"});
  if (was_cut_off) witness.state(connect::CoordinatorLost{});
  if (has_stopped) witness.state(connect::TaskStopped{.connector = "sink"});
  return witness.state(connect::GroupJoined{.tasks = std::move(tasks)}).end().broken();
}

TEST(TasksRunOnce, BreaksWhereAWorkerRunsWhatIsNotItsOwn) {
  EXPECT_EQ(broken_by_joining_with({"sink-0"}, false, false), Clauses{});
  EXPECT_EQ(broken_by_joining_with({"sink-1"}, false, true), Clauses{});
  EXPECT_EQ(broken_by_joining_with({"sink-1"}, false, false), Clauses{"C-INV-40"});
}

TEST(TasksRunOnce, BreaksWhereAWorkerGoesOnWithoutItsCoordinator) {
  EXPECT_EQ(broken_by_joining_with({"sink-0"}, true, true), Clauses{});
  EXPECT_EQ(broken_by_joining_with({"sink-0"}, true, false), Clauses{"C-INV-40"});
}

}  // namespace
}  // namespace logquake::scenario
