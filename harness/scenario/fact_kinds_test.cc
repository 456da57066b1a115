#include "harness/scenario/fact_kinds.h"

#include <gtest/gtest.h>

#include "harness/scenario/fact_kinds_testing.h"
#include "harness/scenario/trial_kit.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

TEST(FactKinds, AreAllThatKernelAndRunnerDeclare) {
  EXPECT_EQ(common_fact_kinds(),
            declared_fact_kinds({"sim/trace/kernel_facts.h", "harness/endpoint/facts.h",
                                 "harness/scenario/run_facts.h"}));
}

TEST(FactKinds, AreTheKitsOwnAndTheCommonOnesEachOnce) {
  const auto kinds = fact_kinds_of(*trial_kit());

  EXPECT_EQ(kinds.size(), common_fact_kinds().size() + 1);
  EXPECT_EQ(kinds.back(), "trial.ticked");
}

TEST(FactKinds, OfTheKernelHaveASentenceEach) {
  EXPECT_EQ(sim::without_sentence(sim::shapes_of<sim::KernelFacts>()), std::vector<std::string>());
}

}  // namespace
}  // namespace logquake::scenario
