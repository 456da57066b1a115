// What each step does, what the state shows, and that stored steps repeat the run.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "harness/run/runner.h"
#include "harness/scenario/fault_words.h"
#include "property_tests/support/stepped.h"
#include "reports/outcome.h"

namespace logquake::property {
namespace {

using namespace scenario;
using Names = std::vector<std::string>;

Scenario billing(const std::string& version = "4.3") {
  return example_mistake(
      "latest", "loss",
      {"workload.1.properties=auto.offset.reset=earliest\nenable.auto.commit=false",
       "workload.1.has_offsets=true", "cluster.version=" + version});
}

RC_GTEST_PROP(SteppedRuns, ReplayWithTheSameFingerprintWhateverWasRead, ()) {
  const auto scenario = example_mistake(
      *rc::gen::element<std::string>("acks", "auto-commit", "incrementing"), "",
      {*rc::gen::element<std::string>("cluster.zookeeper=3", "cluster.version=4.3")});
  const auto seed = *rc::gen::inRange<std::uint64_t>(1, 1000);
  SteppedRun live(scenario, {.seed = seed});
  for (const auto& words : *rc::gen::container<Names>(6, steps::any(scenario))) {
    live.step(words);
    live.state();
    live.report_so_far();
  }
  const auto& report = live.finish();
  const auto replayed =
      run(scenario_of(live.document(), catalog_with_kafka()), {.seed = seed}).report;

  RC_ASSERT(replayed.fingerprint == report.fingerprint);
  RC_ASSERT(replayed.verdict == report.verdict);
  RC_ASSERT(replayed.doubts == report.doubts);
  RC_ASSERT(report::headline_of(replayed) == report::headline_of(report));
}

RC_GTEST_PROP(SteppedRuns, StoreEachDrawnFaultInWordsThatReadBack, ()) {
  static const auto scenario = example_mistake("incrementing", "", {"cluster.zookeeper=3"});
  auto range = range_of(scenario);
  range.length = 10min;
  for (const auto& step : (*fault_plans(range)).steps) {
    const auto words = words_of_fault(step.what);
    if (words.find("teller") != std::string::npos) continue;  // a run stores the node's name
    const auto read = faults_in_words(words, *scenario.setup, *scenario.kit);
    if (!read) RC_FAIL(words + ": " + read.error().message);
    RC_ASSERT(sim::sentence_of(read->at(0)) == sim::sentence_of(step.what));
  }
}

// conformance/steps compares the fingerprint with those of Python and Java.
TEST(SteppedRuns, PlayTheStepsOfTheOtherLanguages) {
  SteppedRun live(open_scenario(LOGQUAKE_SOURCE_DIR + "/examples/property-tests/orders.toml",
                                catalog_with_kafka()),
                  {.seed = 5});
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/conformance/steps/steps.txt");
  for (std::string words; std::getline(file, words);)
    EXPECT_TRUE(live.step(words).is_done()) << words;

  EXPECT_EQ(live.finish().verdict, report::Verdict::passed);
  RecordProperty("fingerprint", report::hex(live.finish().fingerprint));
}

TEST(SteppedRuns, ProduceConsumeAndCommit) {
  SteppedRun run(billing());
  const ClientRecord record{"orders-0", 0, "a b", "안녕: 1"};

  EXPECT_EQ(run.step("produce orders key=\"a b\": 안녕: 1").records, std::vector{record});
  EXPECT_EQ(run.step("consume billing").records, std::vector{record});
  EXPECT_EQ(run.state().groups.at("billing").committed.at("orders-0"), 0);
  EXPECT_TRUE(run.step("commit billing").is_done());
  EXPECT_EQ(run.state().groups.at("billing").committed.at("orders-0"), 1);
  const auto& partition = run.state().partitions.at("orders-0");
  EXPECT_EQ(partition.high_watermark, 1);
  for (const auto& [broker, replica] : partition.replicas)
    EXPECT_EQ(replica.log.at(0).value, record.value) << broker;
  EXPECT_EQ(run.finish().verdict, report::Verdict::passed);
}

TEST(SteppedRuns, ShowAFailoverAndAWriteThatWaits) {
  SteppedRun run(billing());
  const auto first = run.state().partitions.at("orders-0");
  run.step("kill leader-of:orders-0");
  ASSERT_TRUE(run.step("wait isr of orders-0 = 2").is_done());
  const auto second = run.state().partitions.at("orders-0");

  EXPECT_NE(second.leader, first.leader);
  EXPECT_GT(second.leader_epoch, first.leader_epoch);
  EXPECT_EQ(run.state().nodes.at(first.leader), "down");
  EXPECT_EQ(run.step("wait isr of orders-0 = 3 within 5s").status, StepStatus::failed);
  run.step("kill leader-of:orders-0");
  EXPECT_EQ(run.step("produce orders").status, StepStatus::pending);
  run.step("heal");
  EXPECT_TRUE(run.wait_until([](const PlatformState& state) {
    return state.partitions.at("orders-0").high_watermark == 1;
  }));
}

// A broker that restarts within its ZooKeeper session cannot register for 18 s.
TEST(SteppedRuns, AnAttackWaitsUntilTheClusterHasRecovered) {
  SteppedRun run(billing("3.7"));
  for (const auto* words : {"kill broker-1", "advance 2s", "restart broker-1", "attack 1078"})
    run.step(words);

  EXPECT_GE(run.now(), 18s);
  EXPECT_LT(run.now(), 1min);
}

TEST(SteppedRuns, TheVerdictSoFarShowsALossBeforeTheEnd) {
  SteppedRun run(example_mistake("acks"));
  const auto lost = [&run] { return run.report_so_far().flows.at(0).lost; };
  run.step("produce orders");
  run.step("advance 1s");
  EXPECT_EQ(lost(), 0);
  const auto partition = run.state().partitions.at("orders-0");
  for (const auto& follower : partition.isr) {
    if (follower != partition.leader) run.step("cut " + partition.leader + " " + follower);
  }
  for (const auto* words :
       {"produce orders", "power-off leader-of:orders-0 fate=lost", "advance 30s"})
    run.step(words);

  EXPECT_EQ(lost(), 1);
  EXPECT_TRUE(run.goes_on());
}

TEST(SteppedRuns, RunSqlAndChangeConnectors) {
  SteppedRun run(example_mistake("incrementing"));
  const auto is_copied = [](std::size_t rows) {
    return [rows](const PlatformState& state) {
      return state.tables.contains("warehouse.orders") &&
             state.tables.at("warehouse.orders").size() == rows;
    };
  };

  EXPECT_EQ(
      run.step("sql shop: INSERT INTO orders (state) VALUES ('a'); SELECT state FROM orders").rows,
      (std::vector<TableRow>{{{"state", "a"}}}));
  EXPECT_EQ(run.step("try sql shop: SELECT * FROM missing").status, StepStatus::failed);
  EXPECT_TRUE(run.wait_until(is_copied(1)));
  EXPECT_TRUE(run.step("pause-connector source").is_done());
  EXPECT_TRUE(run.wait_until([](const PlatformState& state) {
    return state.connectors.at("source").tasks == Names{"PAUSED"};
  }));
  run.step("sql shop");
  EXPECT_FALSE(run.wait_until(is_copied(2), 30s));
  EXPECT_TRUE(run.step("set-connector source: poll.interval.ms=100").is_done());
  EXPECT_TRUE(run.step("resume-connector source").is_done());
  EXPECT_TRUE(run.wait_until(is_copied(2)));
  EXPECT_TRUE(run.step("delete-connector sink").is_done());
  run.step("advance 10s");
  run.step("sql shop");
  EXPECT_FALSE(run.wait_until(is_copied(3), 30s));
  EXPECT_EQ(run.finish().verdict, report::Verdict::passed);
  EXPECT_TRUE(is_copied(3)(run.state()));
}

TEST(SteppedRuns, ARefusedStepChangesNothing) {
  SteppedRun run(billing());
  for (const auto* words :
       {"", "produce", "produce order", "consume nobody", "kill broker-9", "advance soon",
        "advance -1s", "advance 25h", "wait for nothing", "sql shop", "attack",
        "produce orders count=0", "produce orders cuont=2"})
    EXPECT_FALSE(run.try_step(words).ok()) << words;

  EXPECT_EQ(run.steps(), Names{});
  EXPECT_EQ(run.now(), 0s);
}

/// Expects the same of the stored steps.
report::Verdict verdict_after(const Scenario& scenario, const Names& steps) {
  SteppedRun live(scenario);
  for (const auto& words : steps) live.step(words);
  const auto& report = live.finish();
  EXPECT_EQ(run(scenario_of(live.document(), catalog_with_kafka()), {}).report.doubts,
            report.doubts);
  return report.verdict;
}

TEST(SteppedRuns, WithoutARecordOrRowProveNothing) {
  EXPECT_EQ(verdict_after(billing(), {"advance 5s"}), report::Verdict::unknown);
  EXPECT_EQ(verdict_after(example_mistake("incrementing"), {"sql shop: SELECT 1"}),
            report::Verdict::unknown);
  EXPECT_EQ(verdict_after(example_mistake("incrementing"),
                          {"sql shop: INSERT INTO orders (state) VALUES ('a')"}),
            report::Verdict::passed);
}

TEST(SteppedRuns, AMisspeltNameDoesNotPassUnlessTheStepMayFail) {
  const auto scenario = example_mistake("incrementing");
  for (const std::string words : {"kill leader-of:ordres-0", "wait isr of ordres-0 = 3 within 5s",
                                  "pause-connector sorce", "sql shop: DELETE FROM ordres",
                                  R"(create-connector other: {"connector.class": "Missing"})"}) {
    EXPECT_EQ(verdict_after(scenario, {"sql shop", words}), report::Verdict::unknown) << words;
    EXPECT_EQ(verdict_after(scenario, {"sql shop", "try " + words}), report::Verdict::passed)
        << words;
  }
}

TEST(SteppedRuns, AFailureThatIsNoMistakePasses) {
  const auto scenario = example_mistake("incrementing");
  const std::string query = "sql warehouse: SELECT * FROM orders";  // the sink creates the table
  const std::string insert = "sql shop: INSERT INTO orders (id, state) VALUES (1, 'a')";

  EXPECT_EQ(verdict_after(scenario, {query, "sql shop", "advance 30s", query}),
            report::Verdict::passed);
  EXPECT_EQ(verdict_after(scenario, {"sql shop", insert}), report::Verdict::passed);
  EXPECT_EQ(verdict_after(scenario, {"sql shop", "kill connect-1", "pause-connector sink"}),
            report::Verdict::passed);
}

TEST(SteppedRuns, CannotRuleOutAnOutage) {
  EXPECT_EQ(verdict_after(example_mistake("min-isr", "outage"), {"work 5s"}),
            report::Verdict::unknown);
}

}  // namespace
}  // namespace logquake::property
