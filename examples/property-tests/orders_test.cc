#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "logquake/platform.h"
#include "logquake/test.h"

using namespace logquake::scenario;

namespace {

Scenario orders() { return open_scenario("orders.toml", catalog_with_kafka()); }

RC_GTEST_PROP(Orders, LoseNothing, ()) { expect_steps_pass(orders()); }

RC_GTEST_PROP(Orders, CommittedOffsetsNeverGoBack, ()) {
  std::map<std::string, std::int64_t> highest;
  const auto never_back = [highest](const PlatformState& state) mutable -> std::string {
    for (const auto& [name, group] : state.groups) {
      for (const auto& [partition, offset] : group.committed) {
        if (offset < highest[name + partition]) return name + " went back in " + partition;
        highest[name + partition] = offset;
      }
    }
    return "";
  };
  expect_steps_pass(orders(), {.invariants = {always("offsets-never-go-back", never_back)}});
}

// The model is the number of `produce` steps so far.
struct Produce : StepCommand<int> {
  Produce() : StepCommand("produce orders") {}
  void apply(int& sent) const override { ++sent; }
  void check(const int& sent, const StepResult& result, SteppedRun&) const override {
    if (result.is_done()) RC_ASSERT(result.records.at(0).offset <= sent);
  }
};

RC_GTEST_PROP(Orders, NoRecordIsWrittenTwice, ()) {
  expect_steps_pass(orders(), 0, [](int sent) {
    return rc::gen::oneOf(rc::state::gen::execOneOfWithArgs<Produce>()(sent),
                          steps::commands<int>(steps::of_faults()));
  });
}

TEST(Orders, SurviveALeaderFailover) {
  SteppedRun run(orders());
  run.produce("orders", {.key = "a", .value = "hello"});
  run.kill("leader-of:orders-0");
  EXPECT_TRUE(run.wait("isr of orders-0 = 2").is_done());
  EXPECT_EQ(run.state().partitions.at("orders-0").high_watermark, 1);
  EXPECT_EQ(run.finish().verdict, logquake::report::Verdict::passed);
}

}  // namespace
