// The faults that swarms only come upon by chance, each for certain: a broker that dies at each of
// its yield sites, and the plans with which replicated logs are usually probed. A run whose step
// never strikes does not pass.
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <string>
#include <utility>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "models/broker/probes.h"
#include "models/broker/replication_probes.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario::fault_points_test {
namespace {

/// `steps` are the elements of a TOML array.
void expect_survives(const std::string& steps, std::uint64_t seed = 1) {
  const std::string path = LOGQUAKE_SOURCE_DIR + "/scenarios/platform/testdata/busy-cluster.toml";
  Catalog catalog;
  catalog.add(kafka_kit());
  Problems problems(path);
  const auto cluster = read_text_file(path, problems).value_or("");
  auto document = parse_document(format("fault = [{}]\n{}", steps, cluster), problems);
  ASSERT_TRUE(document.has_value()) << problems.to_text();
  const auto scenario = read_scenario(std::move(*document), path, catalog, {}, problems);
  ASSERT_TRUE(scenario.has_value()) << problems.to_text();

  EXPECT_EQ(run(*scenario, {.seed = seed}).report.verdict, report::Verdict::passed) << steps;
}

// The restarts bring elections, recovery and the loading of groups about.
template <class Sites>
void expect_survives_death_at(const Sites& sites) {
  for (const auto& site : sites) {
    for (const auto* death : {"process_crash", "power_loss"}) {
      expect_survives(format(R"(
        {{ at = "2s", hold = {{ site = "{0}", until = {{ fact = "fault.struck", where.step = 1 }} }} }},
        {{ on.fact = "task.held", {1}.node = "teller" }},
        {{ at = "5s", invoke = {{ action = "stop-broker", argument = "any broker" }} }},
        {{ at = "15s", restart.node = "broker-1" }},
        {{ at = "25s", process_crash.node = "all broker" }},
        {{ at = "26s", restart.node = "all broker" }})",
                             site.name, death));
    }
  }
}

// K-SIM-3, K-SIM-5.
TEST(FaultPoints, OfTheLogAreSurvived) { expect_survives_death_at(kafka::log_yield_sites); }
TEST(FaultPoints, OfReplicationAreSurvived) {
  expect_survives_death_at(kafka::replication_yield_sites);
}
TEST(FaultPoints, OfGroupsAreSurvived) { expect_survives_death_at(kafka::group_yield_sites); }

TEST(FaultPoints, OfTheUsualProbesAreSurvived) {  // K-SIM-11
  const std::array plans{
      R"({ on.fact = "broker.leader-elected", process_crash.node = "controller" })",
      R"({ at = "5s", process_crash.node = "leader-of:events-0" })",
      R"({ at = "5s", process_crash.node = "all broker" },
              { at = "6s", restart.node = "all broker" })",
      R"({ at = "5s", isolate = { node = "leader-of:events-0", for = "20s" } })",
      R"({ at = "5s", one_way = { node = "leader-of:events-0", flow = "inbound", for = "20s" } })",
      R"({ at = "5s", process_crash.node = "leader-of:events-0" },
              { on = { fact = "broker.became-leader", where.partition = "events-0" }, process_crash.node = "teller" })",
      R"({ at = "5s", wipe_disk.node = "leader-of:events-0" })",
  };
  for (const auto* steps : plans) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) expect_survives(steps, seed);
  }
}

}  // namespace
}  // namespace logquake::scenario::fault_points_test
