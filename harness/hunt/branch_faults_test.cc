#include "harness/hunt/branch_faults.h"

#include <gtest/gtest.h>

#include <set>

namespace logquake::scenario::branch_faults_test {
namespace {

using Keys = std::set<std::string_view>;
using enum FaultFamily;

/// The kinds of faults in many draws for an event of a-1 at 30 s, in a group of three.
Keys drawn(std::set<FaultFamily> families, const std::vector<std::string>& spared = {},
           const std::vector<NodeOutage>& outages = {}) {
  FaultTargets targets;
  for (const auto* node : {"a-1", "a-2", "a-3"}) targets.nodes.push_back({node, "a", spared});
  const ReachedState at{.at = 30s, .kind = "a.wrote", .occurrence = 1, .node = "a-1"};
  FaultMix mix;
  mix.families = std::move(families);
  sim::Random random(1);
  Keys keys;
  for (int draw = 0; draw < 200; ++draw) {
    const auto plan = draw_branch_fault(at, mix, targets, outages, random);
    for (const auto& step : plan.steps) keys.insert(key_of(step.what));
  }
  return keys;
}

TEST(BranchFaults, ComeFromTheFamiliesOfTheMix) {
  EXPECT_EQ(drawn({crash}), (Keys{"pause", "power_loss", "process_crash", "restart"}));
  EXPECT_EQ(drawn({network}), (Keys{"break", "isolate", "stall"}));
  EXPECT_EQ(drawn({aimed}, {"network", "disk"}), (Keys{"pause", "process_crash", "restart"}));
  EXPECT_EQ(drawn({FaultFamily::clock}), Keys{});
}

TEST(BranchFaults, LeaveSparedNodesAlone) {
  EXPECT_EQ(drawn({crash}, {"power_loss"}), (Keys{"pause", "process_crash", "restart"}));
  EXPECT_EQ(drawn({crash, network, disk, moment}, {"crash", "network", "disk"}), Keys{});
}

TEST(BranchFaults, KeepAMajorityUpUnlessTheMixDoesNot) {
  const NodeOutage soon{"a-2", "a", 33s, 40s};
  const NodeOutage long_ago{"a-2", "a", 10s, 20s};

  EXPECT_EQ(drawn({crash}, {}, {soon}), Keys{});
  EXPECT_TRUE(drawn({crash}, {}, {long_ago}).contains("process_crash"));
  EXPECT_TRUE(drawn({moment}, {}, {soon}).contains("process_crash"));
}

}  // namespace
}  // namespace logquake::scenario::branch_faults_test
