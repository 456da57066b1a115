#include "harness/scenario/swarm.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "harness/document/document.h"
#include "harness/run/concrete.h"
#include "harness/run/runner.h"
#include "harness/scenario/fault_sequence.h"
#include "harness/scenario/trial_kit.h"

namespace logquake::scenario::swarm_test {
namespace {

constexpr std::string_view two_settings = R"(
[trial]
nodes = 2
[[workload]]
type = "ticks"
every = "10ms"
count = 20
[swarm]
settings = [
  { key = "trial.nodes", among = [1, 3, 7], chance = "1/1" },
  { key = "workload.0.every", from = "5ms", to = "9ms" },
]
)";

struct Read {
  std::optional<Scenario> scenario;
  std::string problems;
};
Read read(std::string_view text) {
  // Scenarios borrow their kit.
  static const Catalog catalog = trial_catalog();
  Problems problems("x.toml");
  Read result;
  if (auto document = parse_document(text, problems))
    result.scenario = read_scenario(std::move(*document), "x.toml", catalog, {}, problems);
  result.problems = problems.to_text();
  return result;
}

TEST(Swarm, DrawsEachSettingWithinItsRangeOrNotAtAll) {
  const auto [scenario, problems] = read(two_settings);
  ASSERT_TRUE(scenario.has_value()) << problems;
  std::set<std::string> nodes;
  std::map<std::string, int> every;
  int without = 0;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    bool has_every = false;
    for (const auto& drawn : drawn_settings(scenario->swarm, seed)) {
      if (drawn.key == "trial.nodes") nodes.insert(drawn.text);
      if (drawn.key == "workload.0.every") ++every[drawn.text];
      has_every = has_every || drawn.key == "workload.0.every";
    }
    without += has_every ? 0 : 1;
  }

  EXPECT_EQ(nodes, (std::set<std::string>{"1", "3", "7"}));
  EXPECT_EQ(every.size(), 5U);  // 5, 6, 7, 8 and 9 ms
  EXPECT_GT(every["\"5ms\""], every["\"7ms\""]);
  EXPECT_NEAR(without, 200, 50);
}

TEST(Swarm, DrawsASettingTheSameWhetherOthersAreThereOrNot) {
  const auto both = read(two_settings).scenario->swarm;
  auto one = both;
  one.settings.erase(one.settings.begin());
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    auto drawn = drawn_settings(both, seed);
    drawn.erase(drawn.begin());
    const auto alone = drawn_settings(one, seed);
    ASSERT_EQ(alone.size(), drawn.size());
    for (std::size_t at = 0; at < alone.size(); ++at)
      EXPECT_EQ(to_string(alone[at]), to_string(drawn[at]));
  }
}

TEST(Swarm, RunsWithWhatTheSeedDrewAndTellsIt) {
  const auto [scenario, problems] = read(two_settings);
  ASSERT_TRUE(scenario.has_value()) << problems;
  std::set<std::size_t> sizes;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const auto result = run(*scenario, {.seed = seed});
    ASSERT_EQ(result.report.verdict, report::Verdict::passed) << result.report.stop;
    ASSERT_FALSE(result.report.settings.empty());
    EXPECT_EQ(result.report.settings.front(),
              "trial.nodes = " + std::to_string(result.report.nodes.size()));
    sizes.insert(result.report.nodes.size());
    const auto own = for_seed(*scenario, seed);
    ASSERT_TRUE(own) << own.error().message;
    EXPECT_TRUE(own->swarm.settings.empty());
    EXPECT_EQ(run(*own, {.seed = seed}).report.fingerprint, result.report.fingerprint);
  }
  EXPECT_EQ(sizes, (std::set<std::size_t>{1, 3, 7}));
}

TEST(Swarm, DrawsOneWholeVariantOfAGroup) {
  const auto [scenario, problems] = read(R"(
[trial]
[[swarm.group]]
name = "size"
variant = [{ "trial.nodes" = [1, 2], length = "1s" }, { "workload.+" = { type = "ticks" } }]
)");
  ASSERT_TRUE(scenario.has_value()) << problems;
  std::set<std::string> draws;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    std::string draw;
    for (const auto& drawn : drawn_settings(scenario->swarm, seed)) draw += drawn.text + ";";
    draws.insert(draw);
  }

  EXPECT_EQ(draws,
            (std::set<std::string>{"", "\"1s\";1;", "\"1s\";2;", R"({ "type" = "ticks" };)"}));
}

TEST(Swarm, RejectsABadValueOfAGroup) {
  EXPECT_EQ(
      read("[trial]\n[[swarm.group]]\nname = 'a'\nvariant = [{ 'trial.nodes' = [1, 0] }]").problems,
      "x.toml:4:12: swarm: with trial.nodes = 0: trial.nodes: expected a whole number from 1 to 9, "
      "found 0\n");
}

constexpr std::string_view one_sequence = R"(
length = "10s"
[trial]
nodes = 3
[[workload]]
type = "ticks"
[faults]
mix = []
[[faults.sequence]]
name = "outages"
chance = "1/1"
repeat = 2
steps = [
  [{ delay = "1s..2s", process_crash = { node = "{a}" }, restart_after = "1s" },
   { delay = "1s..2s", power_loss = { node = "{a}" }, restart_after = ["1s", "2s"] }],
  { pause = { node = "{b}", for = "10ms..1s" } },
]
)";

TEST(FaultSequence, DrawsFaultsNodesAndTimes) {
  const auto [scenario, problems] = read(one_sequence);
  ASSERT_TRUE(scenario.has_value()) << problems;
  std::set<std::string> firsts;
  std::set<Duration> times;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const auto steps = plan_for(*scenario, seed).steps;
    ASSERT_EQ(steps.size(), 6U);
    firsts.insert(sim::sentence_of(steps[0].what));
    times.insert(std::get<sim::AtInstant>(steps[3].when).since_start);
    EXPECT_NE(std::get<sim::Restart>(steps[1].what).node, std::get<sim::Pause>(steps[2].what).node);
    EXPECT_EQ(std::get<sim::AfterStep>(steps[4].when).step, 3);
  }

  EXPECT_EQ(firsts.size(), 6U);
  EXPECT_GT(times.size(), 40U);
  EXPECT_GE(*times.begin(), 2s);
  EXPECT_LE(*times.rbegin(), 4s);
}

TEST(FaultSequence, IsNotDrawnAgainInAConcreteScenario) {
  const auto [scenario, problems] = read(one_sequence);
  ASSERT_TRUE(scenario.has_value()) << problems;

  const auto settled = concrete(*scenario, *scenario->catalog, 1, strategy_for(*scenario, 1));

  ASSERT_TRUE(settled) << settled.error().message;
  EXPECT_EQ(run(*settled, {.seed = 1}).report.fingerprint,
            run(*scenario, {.seed = 1}).report.fingerprint);
}

TEST(FaultSequence, RejectsEveryBadAlternativeWithItsLine) {
  const auto targets = read("[trial]\nnodes = 2").scenario->setup->targets();
  for (const std::string step :
       {"{ pause = { node = ['{a}', 'nobody'] } }", "{ pause = { node = '{a}', for = '2s..1s' } }",
        "[{}, { paws = {} }]", "{ pause = { node = [] } }", "{ pause = { node = '{c}' } }",
        "{ heal_all = {}, restart_after = '1s' }", "{ at = '1s', heal_all = {} }", "[]", "7"}) {
    Problems problems("x.toml");
    const auto document =
        parse_document("[[sequence]]\nname = 'a'\nsteps = [" + step + "]", problems);
    TableReader faults(document.value(), "faults", problems);

    check_fault_sequences(faults, targets, {});

    EXPECT_TRUE(problems.to_text().starts_with("x.toml:3:")) << step << problems.to_text();
  }
}

struct BadSwarm {
  std::string_view settings;
  std::string_view problem;
};
class BadSettings : public testing::TestWithParam<BadSwarm> {};

TEST_P(BadSettings, AreRefusedWithPlaceAndExpectation) {
  const auto text = "[trial]\n[swarm]\nsettings = [ " + std::string(GetParam().settings) + " ]\n";
  const auto [scenario, problems] = read(text);

  EXPECT_FALSE(scenario.has_value());
  EXPECT_EQ(problems, GetParam().problem);
}

INSTANTIATE_TEST_SUITE_P(
    Table, BadSettings,
    testing::Values(
        BadSwarm{"{ key = \"trial.nodes\" }",
                 "x.toml:3:22: swarm.settings.0.key: expected the possible values: `among`, or "
                 "`from` and `to`\n"},
        BadSwarm{"{ key = \"trial.nodes\", from = 5, to = 2 }",
                 "x.toml:3:52: swarm.settings.0.to: expected at least `from`, which is 5, and of "
                 "the same type, found 2\n"},
        BadSwarm{
            "{ key = \"trial.nodes\", from = \"soon\", to = 2 }",
            "x.toml:3:44: swarm.settings.0.from: expected a whole number or a duration such as "
            "\"250ms\", found \"soon\"\n"},
        BadSwarm{"{ key = \"trial.nodes\", among = [] }",
                 "x.toml:3:45: swarm.settings.0.among: expected a list of values such as [3, 5], "
                 "found a list\n"},
        BadSwarm{"{ key = \"trial.nodes\", among = [2, -1] }",
                 "x.toml:3:14: swarm: with trial.nodes = -1: trial.nodes: expected a whole number "
                 "from 1 to 9, found -1\n"},
        BadSwarm{"{ key = \"trial.knots\", among = [2] }",
                 "x.toml:3:14: swarm: with trial.knots = 2: trial.knots: unknown key; expected "
                 "one of \"deed\", \"nodes\", \"note\", \"only-seed\"\n"}));

}  // namespace
}  // namespace logquake::scenario::swarm_test
