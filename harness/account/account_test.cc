#include <gtest/gtest.h>

#include <functional>

#include "harness/account/metric_store.h"
#include "harness/account/trouble_tally.h"
#include "reports/machine/open_metrics.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

constexpr Metric backlog{
    "lag", "group", "Unread records", "record", Metric::Worse::growing, "group {} lags by {}", 10};
constexpr Metric offline{
    "offline",        "topic", "Partitions", "offline partition", Metric::Worse::higher,
    "topic {} has {}"};
constexpr Metric elections{"elections_total", "", "Elections", "election"};

using Curve = std::function<std::int64_t(std::int64_t second)>;

class CurveMonitor final : public Monitor {
 public:
  CurveMonitor(const Metric& metric, Curve curve) : metric_(metric), curve_(std::move(curve)) {}
  void on_event(const sim::TraceEvent& /*event*/, TroubleLog& /*log*/) override {}
  void read(Instant now, Readings& readings) const override {
    readings.add(metric_, "a\"b", curve_(now.time_since_epoch() / 1s));
  }

 private:
  const Metric& metric_;
  Curve curve_;
};

constexpr LoadPeriod minute{Instant(0s), Instant(60s)};

MetricStore sampled(const Metric& metric, Curve curve) {
  Monitors monitors;
  monitors.push_back(std::make_unique<CurveMonitor>(metric, std::move(curve)));
  MetricStore store;
  for (auto now = minute.from; now <= minute.to; now += 1s) store.sample(monitors, now);
  return store;
}

std::string end_of(const Metric& metric, Curve curve) {
  const auto states = sampled(metric, std::move(curve)).end_states(minute);
  return states.empty() ? "" : states.front().sentence.text();
}

TEST(EndState, IsAGaugeThatStaysWorseThanAtTheStart) {
  EXPECT_EQ(end_of(offline, [](auto at) { return at / 10 == 1 || at >= 31 ? 2 : 0; }),
            "topic a\"b has 2 offline partitions, since 31.0 s");
  EXPECT_EQ(end_of(offline, [](auto at) { return at >= 31 && at < 60 ? 2 : 0; }), "");
  EXPECT_EQ(end_of(offline, [](auto) { return 2; }), "");
}

TEST(EndState, IsABacklogThatGrowsAndNotOneThatSwingsOrStays) {
  EXPECT_EQ(end_of(backlog, [](auto at) { return at + at % 5; }),
            "group a\"b lags by 60 records when the workload ends, after growing throughout it");
  EXPECT_EQ(end_of(backlog, [](auto at) { return at % 7 * 100; }), "");
  EXPECT_EQ(end_of(backlog, [](auto at) { return std::min<std::int64_t>(at, 20) * 100; }), "");
  EXPECT_EQ(end_of(backlog, [](auto at) { return 1000 + at; }), "");
  EXPECT_EQ(end_of(backlog, [](auto at) { return at / 10; }), "");
  EXPECT_EQ(end_of(backlog, [](auto at) { return at % 10 == 0 ? at : 900; }), "");
}

TEST(Exercised, AreTheCountersThatRoseDuringTheWorkload) {
  const auto store = sampled(elections, [](auto at) { return at / 20; });

  EXPECT_EQ(joined(store.exercised(Instant(30s))), "2 elections");
  EXPECT_TRUE(store.exercised(Instant(60s)).empty());
}

TEST(OpenMetrics, HasEachStepAndTheEnd) {
  report::RunReport run{.simulated = 60500ms};
  auto series = sampled(elections, [](auto at) { return at < 30 ? 0 : 1; }).series();
  series.push_back(sampled(offline, [](auto) { return 4; }).series().front());
  run.account = std::make_shared<report::Account>(report::Account{.series = series});

  EXPECT_EQ(report::open_metrics(run), R"(# TYPE elections counter
# HELP elections Elections
elections_total 0 0.000
elections_total 0 29.999
elections_total 1 30.000
elections_total 1 60.500
# TYPE offline gauge
# HELP offline Partitions
offline{topic="a\"b"} 4 0.000
offline{topic="a\"b"} 4 60.500
# EOF
)");
}

class RepeatedTrouble : public testing::Test {
 protected:
  sim::TraceEvent at(Duration time) {
    return {.id = sim::EventId(++events_),
            .cause = {},
            .at = Instant(time),
            .node = sim::NodeId(1),
            .node_name = "app-1",
            .node_hash = 0,
            .type = &sim::fact_type<sim::NodeExited>,
            .fact = &fact_};
  }

  sim::NodeExited fact_{"app-1", "it failed"};
  std::int64_t events_ = 0;
  TroubleTally tally_{false};
};

TEST_F(RepeatedTrouble, NeedsThreeInstantsWithOneReason) {
  for (const auto time : {1s, 1s, 1s, 2s}) tally_.fail(at(time), {}, "full", {});
  tally_.fail(at(3s), {}, "other", {});
  EXPECT_TRUE(tally_.repeated().empty());

  tally_.fail(at(4s), {}, "full", {});

  ASSERT_EQ(tally_.repeated().size(), 1U);
  EXPECT_EQ(tally_.repeated().front().first.count, 5);
}

TEST_F(RepeatedTrouble, CountsTheTimeOfOverlappingWorkOnce) {
  tally_.retry(at(1s), {}, "busy", {"a"});
  tally_.retry(at(2s), {}, "busy", {"b"});
  tally_.succeed(at(4s), {"a"});
  tally_.succeed(at(5s), {"b"});
  tally_.retry(at(10s), {}, "busy", {"a"});
  tally_.end_work_of(sim::NodeId(1));
  tally_.succeed(at(50s), {"a"});

  EXPECT_EQ(Duration(tally_.repeated().at(0).time_lost_ns), 4s);
}

TEST_F(RepeatedTrouble, IsNoRetryThatCostsLessThanASecond) {
  for (const auto time : {100ms, 200ms, 300ms}) tally_.retry(at(time), {}, "loading", {"a"});
  tally_.succeed(at(400ms), {"a"});

  EXPECT_TRUE(tally_.repeated().empty());
}

}  // namespace
}  // namespace logquake::scenario
