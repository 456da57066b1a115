#include "scenarios/platform/world/kafka_world.h"

#include <gtest/gtest.h>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario::kafka_world_test {
namespace {

report::RunReport run_with(std::string_view broker_setting) {
  Catalog catalog;
  catalog.add(kafka_kit());
  Problems problems("unready.toml");
  auto document = parse_document(format(R"toml(length = "5s"
settle = "30s"
[cluster]
properties = "{}"
[[topic]]
name = "t"
[[workload]]
type = "produce"
topic = "t"
every = "50ms"
count = 10
)toml",
                                        broker_setting),
                                 problems);
  EXPECT_TRUE(document.has_value()) << problems.to_text();
  const auto scenario =
      read_scenario(std::move(*document), "./unready.toml", catalog, {}, problems);
  EXPECT_TRUE(scenario.has_value()) << problems.to_text();
  return run(*scenario, {.seed = 1}).report;
}

// No broker and no controller can help it: nobody broke a promise, and the run proves nothing.
TEST(KafkaWorld, ProvesNothingWhereSettingsKeepTheClusterFromGettingReady) {
  const auto why_unknown = [](std::string_view setting) {
    const auto report = run_with(setting);
    EXPECT_EQ(report.verdict, report::Verdict::unknown) << setting << ": " << report.stop;
    EXPECT_TRUE(report.violations.empty()) << setting;
    return report.stop;
  };
  const std::string no_answer = "ZooKeeper does not answer in zookeeper.connection.timeout.ms";

  EXPECT_NE(why_unknown("zookeeper.connection.timeout.ms=1").text().find(no_answer),
            std::string::npos);
  EXPECT_NE(why_unknown("zookeeper.session.timeout.ms=1").text().find(no_answer),
            std::string::npos);
  EXPECT_NE(why_unknown("default.replication.factor=5")
                .text()
                .find("Replication factor: 5 larger than available brokers: 3."),
            std::string::npos);
  EXPECT_EQ(run_with("default.replication.factor=3").verdict, report::Verdict::passed);
}

}  // namespace
}  // namespace logquake::scenario::kafka_world_test
