#include "harness/process/watched_simulation.h"

#include <gtest/gtest.h>

#include <optional>

#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

TEST(WatchedSimulation, NeverNamesOneThatHasEnded) {
  const sim::Simulation older(sim::Options{});
  const sim::Simulation newer(sim::Options{});
  std::optional<WatchedSimulation> first(std::in_place, older);
  std::optional<WatchedSimulation> second(std::in_place, newer);

  first.reset();
  EXPECT_EQ(WatchedSimulation::current(), &newer);
  second.reset();
  EXPECT_EQ(WatchedSimulation::current(), nullptr);
}

}  // namespace
}  // namespace logquake::scenario
