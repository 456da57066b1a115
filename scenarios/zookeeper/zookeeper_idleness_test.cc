// A run that did nothing proves nothing: neither a load without success nor a server that keeps
// nothing passes.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "models/zookeeper/defects.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using report::Verdict;

std::vector<std::string> stories() {
  std::vector<std::string> paths;
  for (const auto* folder : {"/scenarios/library", "/scenarios/library/defects"}) {
    for (const auto& entry :
         std::filesystem::directory_iterator(std::string(LOGQUAKE_SOURCE_DIR) + folder)) {
      if (entry.path().filename().string().starts_with("zookeeper-"))
        paths.push_back(entry.path().string());
    }
  }
  std::sort(paths.begin(), paths.end());
  return paths;
}

TEST(ZookeeperIdleness, OfServersThatKeepNothingIsFoundInEveryScenario) {
  Catalog catalog;
  catalog.add(zookeeper_kit());
  const std::vector<std::string> defects{std::string(zookeeper::stores_nothing.name)};

  ASSERT_GT(stories().size(), 30U);
  for (const auto& path : stories()) {
    Problems problems(path);
    const auto scenario = load_scenario(path, catalog, {.defects = defects}, problems);
    ASSERT_TRUE(scenario.has_value()) << problems.to_text();
    const auto report = run(*scenario, {.seed = 1}).report;
    EXPECT_EQ(report.verdict, Verdict::violated) << path << ": " << report.stop;
  }
}

constexpr std::string_view lonely_client = R"(
name = "lonely-client"
length = "5s"
settle = "60s"
[zookeeper]
servers = 3
[[workload]]
type = "counter"
servers = ["zookeeper-2"]
[[fault]]
at = "0s"
process_crash = { node = "zookeeper-2" }
)";

report::RunReport report_of_text(const std::string& text, std::uint64_t seed = 1) {
  Catalog catalog;
  catalog.add(zookeeper_kit());
  Problems problems("lonely.toml");
  auto document = parse_document(text, problems);
  const auto scenario = read_scenario(std::move(*document), "lonely.toml", catalog, {}, problems);
  EXPECT_TRUE(scenario.has_value()) << problems.to_text();
  return run(*scenario, {.seed = seed}).report;
}

report::RunReport report_of(const std::string& more) {
  return report_of_text(std::string(lonely_client) + more);
}

TEST(ZookeeperIdleness, OfALoadIsNoSuccess) {
  const auto report = report_of("[healing]\ngone = [\"zookeeper-2\"]\n");

  EXPECT_EQ(report.verdict, Verdict::unknown);
  EXPECT_EQ(report.stop, "no client of \"counter\" ever had a session");
}

TEST(ZookeeperIdleness, IsNoOnesFaultWhereNoQuorumComesBack) {  // Z-TQ-5
  constexpr std::string_view calm =
      "length = \"5s\"\nsettle = \"20s\"\n[zookeeper]\nservers = {}\n"
      "[[workload]]\ntype = \"counter\"\n[healing]\ngone = [{}]\n";
  for (const auto& [servers, gone] :
       {std::pair{3, "\"zookeeper-1\", \"zookeeper-2\""}, std::pair{1, "\"zookeeper-1\""}}) {
    const auto report = report_of_text(format(calm, servers, gone));
    EXPECT_EQ(report.verdict, Verdict::passed) << servers << ": " << report.stop;
    ASSERT_FALSE(report.anomalies.empty()) << servers;
    EXPECT_EQ(report.anomalies.front().clause, "Z-INV-24");
  }
}

TEST(ZookeeperIdleness, IsNoneWhereTheTreeRefusesWhatWasDrawn) {
  int refused = 0;
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    const auto report = report_of_text(
        "length = \"1s\"\nsettle = \"20s\"\n[zookeeper]\nservers = 1\n"
        "[[workload]]\ntype = \"families\"\nclients = 1\ncount = 1\n",
        seed);
    EXPECT_EQ(report.verdict, Verdict::passed) << report.stop;
    refused += report.counts.at("operations succeeded") == 0 ? 1 : 0;
  }
  EXPECT_GT(refused, 0);
}

TEST(ZookeeperIdleness, OfALoadEndsWhereItsServerComesBack) {
  const auto report = report_of("");

  EXPECT_EQ(report.verdict, Verdict::passed) << report.stop;
  EXPECT_GT(report.counts.at("operations succeeded"), 0);
}

TEST(ZookeeperIdleness, OfACheckerThatWasAskedForIsTold) {
  const auto report = report_of("[[expect]]\nchecker = \"zookeeper-syncs\"\n");

  EXPECT_EQ(report.verdict, Verdict::unknown);
  EXPECT_EQ(report.stop, "zookeeper-syncs: there was nothing to check: 0 syncs");
}

TEST(ZookeeperIdleness, IsNoneWhateverRecipeClientsFollow) {
  for (const std::string recipe :
       {"lock", "read-write-lock", "election", "barrier", "counter", "membership"}) {
    const auto report = report_of_text("length = \"3s\"\nsettle = \"60s\"\n[zookeeper]\n" +
                                       ("[[workload]]\ntype = \"" + recipe + "\"\n") +
                                       "[[expect]]\nchecker = \"zookeeper-recipes\"\n");
    EXPECT_EQ(report.verdict, Verdict::passed) << recipe << ": " << report.stop;
  }
}

}  // namespace
}  // namespace logquake::scenario
