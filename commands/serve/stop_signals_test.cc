#include "commands/serve/stop_signals.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

TEST(StopSignals, GiveASessionThatNoticesThemAllItsTime) {
  const StopSignals signals(StopSignals::Farewell{});
  EXPECT_FALSE(StopSignals::take());

  ::raise(SIGTERM);

  EXPECT_TRUE(StopSignals::take());
  EXPECT_EQ(::alarm(0), 0U);
}

TEST(StopSignals, EndABusySessionWithAVerdict) {
  const sim::testing::ScratchFolder folder("stop-signals");
  const auto path = (folder.path() / "verdict.json").string();
  const auto stay_busy = [&path] {
    const StopSignals signals({"still busy\n", path, "unknown", 2});
    ::raise(SIGTERM);
    if (::alarm(0) > 0) ::raise(SIGALRM);  // instead of waiting for it
  };

  EXPECT_EXIT(stay_busy(), ::testing::ExitedWithCode(2), "still busy");

  std::string verdict;
  std::ifstream(path) >> verdict;
  EXPECT_EQ(verdict, "unknown");
}

}  // namespace
}  // namespace logquake::scenario
