#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "harness/run/concrete.h"
#include "harness/run/runner.h"
#include "harness/run/seed_choices.h"
#include "harness/scenario/fault_writer.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"

namespace logquake::scenario {
namespace {

class AimedFaults : public ::testing::Test {
 protected:
  AimedFaults() {
    catalog_.add(kafka_kit()).add(services_kit({})).add(zookeeper_kit());
    catalog_.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  }

  Scenario aimed(const std::string& name, std::vector<std::string> sets = {}) {
    sets.emplace_back("faults.mix=aimed");
    Problems problems(name);
    auto scenario = load_scenario(name, catalog_, {.sets = sets}, problems);
    EXPECT_TRUE(scenario) << problems.to_text();
    return std::move(scenario).value();
  }

  /// Three replicas, min.insync.replicas=2 and an idempotent producer with acks=all.
  Scenario sound(std::vector<std::string> sets) {
    sets.insert(sets.begin(), "cluster.properties/min.insync.replicas=2");
    return aimed(LOGQUAKE_SOURCE_DIR + "/examples/mistakes/min-isr.toml", std::move(sets));
  }

  /// Of 20 seeds, counting no further than three.
  static int harmed_runs(const Scenario& scenario) {
    int harmed = 0;
    for (std::uint64_t seed = 1; seed <= 20 && harmed < 3; ++seed) {
      const auto report = run(scenario, {.seed = seed}).report;
      const auto has_lost = [](const auto& flow) { return flow.lost > 0; };
      EXPECT_EQ(report.verdict, std::ranges::any_of(report.flows, has_lost)
                                    ? report::Verdict::violated
                                    : report::Verdict::passed)
          << report.name;
      const auto is_harmed = [](const auto& flow) { return flow.lost + flow.duplicated > 0; };
      if (std::ranges::any_of(report.flows, is_harmed)) ++harmed;
    }
    return harmed;
  }

  const std::vector<std::string> mistakes_{"cluster.properties/min.insync.replicas=1",
                                           "cluster.properties/unclean.leader.election.enable=true",
                                           "cluster.properties/default.replication.factor=1",
                                           "workload.0.properties/acks=1",
                                           "workload.0.properties/enable.idempotence=false"};
  Catalog catalog_;
};

TEST_F(AimedFaults, HarmEachMistakeButNotASoundConfiguration) {
  // KRaft has no session that an attack could expire, so its attacks need the longer runs.
  for (const auto& [version, length] : {std::pair("cluster.version=3.7", "length=20s"),
                                        {"cluster.version=3.7", "length=60s"},
                                        {"cluster.version=4.3", "length=60s"}}) {
    SCOPED_TRACE(format("{} {}", version, length));
    EXPECT_EQ(harmed_runs(sound({version, length})), 0);
    for (const auto& mistake : mistakes_)
      EXPECT_EQ(harmed_runs(sound({version, length, mistake})), 3) << mistake;
  }
}

TEST_F(AimedFaults, DependOnTimeoutsButNotOnDurabilitySettings) {
  const auto plans = [](const Scenario& scenario) {
    std::string text;
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
      text += to_toml(to_value(plan_for(scenario, seed)));
    return text;
  };
  const auto usual = plans(sound({}));

  for (const auto& mistake : mistakes_) EXPECT_EQ(plans(sound({mistake})), usual) << mistake;
  EXPECT_NE(plans(sound({"cluster.properties/zookeeper.session.timeout.ms=6000"})), usual);
}

TEST_F(AimedFaults, ReachRecoveriesUnlessTheScenarioKeepsTheFormerDefaults) {
  const auto plans = [this](const char* defaults) {
    const auto scenario =
        sound({"length=10m", "workload.0.properties/transactional.id=t", defaults});
    std::string text;
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
      text += to_toml(to_value(plan_for(scenario, seed)));
    return text;
  };
  const auto current = plans("defaults=0.7");
  const auto former = plans("defaults=0.6");

  for (const auto* means : {"disk.renamed-unsynced", "zeroed", "stop-broker", "EndTxn delay=35s"}) {
    EXPECT_NE(current.find(means), std::string::npos) << means;
    EXPECT_EQ(former.find(means), std::string::npos) << means;
  }
}

TEST_F(AimedFaults, AreValidStepsOfAScenarioFileInEverySystem) {
  for (const auto* name : {"standard-cluster", "tables-cdc", "streams-counts", "service-stock",
                           "scheduler-shedlock", "queue-crash-costs", "zookeeper-recipes"}) {
    const auto scenario = aimed(name, {"length=10m"});
    const auto scripted = concrete(scenario, catalog_, 1, {});
    ASSERT_TRUE(scripted.ok()) << name << ": " << scripted.error().message;
    EXPECT_GT(scripted->plan.steps.size(), 20U) << name;
  }
}

TEST_F(AimedFaults, ReplayAsScriptedStepsAndWaitForTheirTime) {
  const auto scenario = sound({"length=10m"});
  const auto drawn = run(scenario, {.seed = 1});
  const auto scripted = concrete(scenario, catalog_, 1, strategy_for(scenario, 1));
  ASSERT_TRUE(scripted.ok());

  EXPECT_EQ(run(*scripted, {.seed = 1}).report.fingerprint, drawn.report.fingerprint);
  int waited = 0;
  for (const auto& struck : drawn.struck) {
    const auto* on = std::get_if<sim::OnFact>(&sim::find_step(drawn.plan, struck.step)->when);
    if (on == nullptr) continue;
    EXPECT_GT(on->since, 1s);
    EXPECT_GE(struck.at, *drawn.load_began + on->since);
    ++waited;
  }
  EXPECT_GT(waited, 0);
}

TEST_F(AimedFaults, DoNotRestartAFollowerWhileTheLastInSyncReplicaWaitsForItsPowerLoss) {
  const auto kafka = LOGQUAKE_SOURCE_DIR + "/benchmarks/sound/kafka.toml";
  constexpr std::uint64_t seed = 6300051;
  const auto scenario = aimed(kafka, {"cluster.version=3.7"});
  // Its first attack restarts the broker that it has killed. Here it comes 3 s after its limit.
  auto overlapping = concrete(scenario, catalog_, seed, strategy_for(scenario, seed)).value();
  auto& on = std::get<sim::OnFact>(overlapping.plan.steps.at(0).when);
  on.since = std::exchange(on.until, std::nullopt).value() + 3s;

  EXPECT_EQ(run(scenario, {.seed = seed}).report.verdict, report::Verdict::passed);
  EXPECT_EQ(run(overlapping, {.seed = seed}).report.verdict, report::Verdict::violated);
}

TEST_F(AimedFaults, WaitForASinkWhoseJoinGroupIsLostAndWhoseBacklogOnlyRepeatsRows) {
  const auto scenario =
      aimed(LOGQUAKE_SOURCE_DIR + "/benchmarks/sound/mariadb.toml", {"cluster.version=3.7"});
  constexpr std::uint64_t seed = 9300004;
  auto written = concrete(scenario, catalog_, seed, strategy_for(scenario, seed)).value();
  // With the seed's late answers, the sink does not have to wait.
  for (auto& step : written.plan.steps) {
    auto* invoke = std::get_if<sim::Invoke>(&step.what);
    if (invoke != nullptr && invoke->action == "fail-requests")
      *invoke = {"clear-request-faults", ""};
  }
  // The events of these two steps never occur, and a written step must be injected.
  for (const auto index : {0U, 3U}) written.plan.steps.at(index).probability = {0, 1};

  const auto report = run(written, {.seed = seed}).report;

  EXPECT_EQ(report.verdict, report::Verdict::passed) << report.stop;
  EXPECT_GT(report.simulated, 5min);
}

TEST_F(AimedFaults, FollowTheIntensityAndStayBounded) {
  const auto steps = [this](const char* length, const char* intensity) {
    return plan_for(sound({length, intensity}), 1).steps.size();
  };

  EXPECT_EQ(steps("length=1h", "faults.intensity=0/1"), 0U);
  EXPECT_GT(steps("length=1h", "faults.intensity=1/1"),
            2 * steps("length=1h", "faults.intensity=1/200"));
  EXPECT_LT(steps("length=8760h", "faults.intensity=1/1"), 5'000U);
}

}  // namespace
}  // namespace logquake::scenario
