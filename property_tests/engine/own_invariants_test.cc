// A tester's own invariants and commands.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdlib>

#include "harness/run/runner.h"
#include "property_tests/support/stepped.h"

namespace logquake::property {
namespace {

using namespace scenario;

const auto has_fewer_than_three = [](const PlatformState& state) {
  return state.partitions.at("orders-0").high_watermark < 3;
};

class OwnInvariants : public ::testing::Test {
 protected:
  Scenario orders_ = example_mistake("acks", "", {"workload.0.properties=acks=all"});
  sim::testing::ScratchFolder folder_{"property"};
  RunPassesOptions options_{.folder = folder_.path(), .name = "case"};
};

TEST_F(OwnInvariants, ChangeNothingWhileTheyHold) {
  const auto holds = [](const PlatformState&) { return true; };
  const auto plain = run(orders_, {.seed = 4}).report;
  const auto checked =
      run(orders_, {.seed = 4, .invariants = {always("a", holds), at_end("b", holds)}}).report;

  EXPECT_EQ(checked.verdict, report::Verdict::passed);
  EXPECT_EQ(checked.fingerprint, plain.fingerprint);
}

TEST_F(OwnInvariants, SeeAStateThatLastsLessThanAStep) {
  const auto is_led = [](const PlatformState& state) { return state.nodes.at("broker-1") == "up"; };
  SteppedRun during(orders_, {.invariants = {always("up", is_led)}});
  SteppedRun after(orders_, {.invariants = {at_end("up", is_led)}});
  for (auto* each : {&during, &after}) {
    for (const auto* words : {"produce orders", "kill broker-1", "restart broker-1", "advance 30s"})
      each->step(words);
  }

  EXPECT_FALSE(during.goes_on());
  EXPECT_EQ(during.finish().violations.at(0).checker, "up");
  EXPECT_EQ(after.finish().verdict, report::Verdict::passed);
}

TEST_F(OwnInvariants, AnExceptionIsAViolationThatQuotesIt) {
  const auto misspelt = [](const PlatformState& state) {
    return state.partitions.at("order-0").isr.size() == 3;
  };
  const auto report = run(orders_, {.invariants = {always("misspelt", misspelt)}}).report;

  ASSERT_EQ(report.verdict, report::Verdict::violated);
  EXPECT_NE(report.violations.at(0).message.text().find("map::at"), std::string::npos);
}

TEST_F(OwnInvariants, FailWithATimelineAndACaseThatReproduces) {
  options_.invariants = {always("few-records", has_fewer_than_three)};
  const auto found =
      property_fails_with("VIOLATED few-records", [this] { expect_steps_pass(orders_, options_); });
  ASSERT_TRUE(found);
  const std::string message = found.message();
  const auto saved = (folder_.path() / "case.shrunk.toml").string();
  EXPECT_NE(message.find("timeline:\n  "), std::string::npos) << message;
  EXPECT_NE(message.find("reproduce: LOGQUAKE_CASE=" + saved), std::string::npos) << message;

  // With another scenario as its argument, only the saved case can fail.
  const auto idle = parse_scenario("cluster.brokers = 1", catalog_with_kafka());
  ::setenv("LOGQUAKE_CASE", saved.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): one thread
  EXPECT_TRUE(
      property_fails_with("VIOLATED few-records", [&] { expect_steps_pass(idle, options_); }));
  ::unsetenv("LOGQUAKE_CASE");  // NOLINT(concurrency-mt-unsafe)
}

TEST_F(OwnInvariants, KeepTheirConnectorsWhenShrunk) {
  options_.invariants = {at_end("copied", [](const PlatformState& state) {
    const auto& orders = state.tables.at("shop.orders");
    return orders.empty() || (state.tables.contains("warehouse.orders") &&
                              state.tables.at("warehouse.orders") == orders);
  })};
  const auto wrong = example_mistake("incrementing");

  EXPECT_TRUE(
      property_fails_with("(mode=incrementing)", [&] { expect_runs_pass(wrong, options_); }));
  EXPECT_TRUE(
      property_fails_with("(mode=incrementing)", [&] { expect_steps_pass(wrong, options_); }));
}

/// The model is the number of records sent.
struct Produce : StepCommand<std::int64_t> {
  explicit Produce(std::int64_t wrong_from)
      : StepCommand("produce orders"), wrong_from_(wrong_from) {}
  void apply(std::int64_t& sent) const override { ++sent; }
  void check(const std::int64_t& sent, const StepResult& result,
             SteppedRun& /*run*/) const override {
    RC_ASSERT(result.records.at(0).offset == std::min(sent, wrong_from_));
  }
  std::int64_t wrong_from_;
};

TEST_F(OwnInvariants, CommandsAreCheckedAgainstAModel) {
  const auto property = [this](std::int64_t wrong_from) {
    using Command = std::shared_ptr<const rc::state::Command<std::int64_t, SteppedRun>>;
    const auto commands =
        rc::gen::oneOf(rc::gen::just<Command>(std::make_shared<Produce>(wrong_from)),
                       steps::commands<std::int64_t>(rc::gen::just<std::string>("advance 1s")));
    expect_steps_pass(
        orders_, std::int64_t{0}, [commands](std::int64_t) { return commands; }, options_);
  };

  EXPECT_TRUE(rc::check([&] { property(1000); }));
  EXPECT_TRUE(property_fails_with("3 == 2", [&] { property(2); }));
}

}  // namespace
}  // namespace logquake::property
