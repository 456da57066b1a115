// What settings and faults excuse can be forbidden, all of it.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/checker_testing.h"
#include "harness/scenario/scenario.h"
#include "scenarios/zookeeper/zookeeper_kit.h"

namespace logquake::scenario {
namespace {

const Catalog& catalog() {
  static const auto* made = [] {
    auto* fresh = new Catalog;
    fresh->add(zookeeper_kit());
    return fresh;
  }();
  return *made;
}

TEST(ZookeeperBars, TurnAnExcuseIntoAFailure) {
  const auto verdict_with = [](const std::vector<std::string>& sets) {
    Problems problems("stale-read");
    const auto scenario =
        load_scenario(LOGQUAKE_SOURCE_DIR + "/scenarios/library/zookeeper-stale-read.toml",
                      catalog(), {.sets = sets}, problems);
    EXPECT_TRUE(scenario.has_value()) << problems.to_text();
    return run(*scenario, {.seed = 1}).report.verdict;
  };

  EXPECT_EQ(verdict_with({}), report::Verdict::passed);
  EXPECT_EQ(verdict_with({std::string(forbid_assignment) + "stale-reads"}),
            report::Verdict::violated);
}

// The first server is away while the others go on; then one of these dies and the other loses its
// disk, and what they had goes with it.
constexpr std::string_view lost_disk = R"(
length = "25s"
settle = "120s"
[zookeeper]
servers = 3
[[workload]]
type = "znodes"
clients = 3
every = "50ms"
[[fault]]
at = "2s"
power_loss = { nodes = ["zookeeper-1"] }
[[fault]]
at = "6s"
process_crash = { node = "zookeeper-3" }
[[fault]]
at = "6500ms"
restart = { node = "zookeeper-3" }
[[fault]]
at = "14s"
power_loss = { nodes = ["zookeeper-3"] }
[[fault]]
at = "14100ms"
wipe_disk = { node = "zookeeper-2" }
[[fault]]
at = "15s"
restart = { node = "zookeeper-2" }
[[fault]]
at = "15s"
restart = { node = "zookeeper-1" }
)";

TEST(ZookeeperBars, HoldWhatWentWithADisk) {  // Z-ST-7
  const auto report_with = [](const std::vector<std::string>& sets, std::uint64_t seed) {
    Problems problems("lost-disk.toml");
    auto document = parse_document(std::string(lost_disk), problems);
    const auto scenario =
        read_scenario(std::move(*document), "lost-disk.toml", catalog(), {.sets = sets}, problems);
    EXPECT_TRUE(scenario.has_value()) << problems.to_text();
    return run(*scenario, {.seed = seed}).report;
  };

  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    const auto excused = report_with({"expect.+.allow=zookeeper.lost-disk"}, seed);
    EXPECT_EQ(excused.verdict, report::Verdict::passed) << seed << ": " << excused.stop;
    EXPECT_TRUE(std::any_of(excused.anomalies.begin(), excused.anomalies.end(),
                            [](const auto& anomaly) { return anomaly.clause == "Z-ST-7"; }));
  }
  EXPECT_EQ(report_with({std::string(forbid_assignment) + "loss"}, 1).verdict,
            report::Verdict::violated);
}

}  // namespace
}  // namespace logquake::scenario
