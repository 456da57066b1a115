// What goes wrong between tables although no program is at fault (the N- rows of docs/spec/defects.md):
// each has a scenario, whose report names it.
#include <gtest/gtest.h>

#include <algorithm>
#include <ostream>
#include <string>

#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

struct NamedAnomaly {
  std::string row;
  std::string scenario;
  std::string named;  // the clause of an anomaly, or words of a violation
};

void PrintTo(const NamedAnomaly& anomaly, std::ostream* out) { *out << anomaly.scenario; }

class NamedAnomalies : public ::testing::TestWithParam<NamedAnomaly> {};

TEST_P(NamedAnomalies, StandInTheReport) {
  Catalog catalog;
  catalog.add(kafka_kit()).add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  Problems problems(GetParam().scenario);
  const auto scenario = load_scenario(GetParam().scenario, catalog, {}, problems);
  ASSERT_TRUE(scenario.has_value()) << problems.to_text();

  const auto report = run(*scenario, {.seed = 1}).report;

  const std::string& named = GetParam().named;
  if (named.starts_with("C-")) {
    for (const auto& violation : report.violations) EXPECT_EQ(violation.checker, "dead-link");
    EXPECT_TRUE(std::ranges::any_of(report.anomalies, [&named](const auto& anomaly) {
      return anomaly.clause.starts_with(named);
    }));
  } else {
    ASSERT_FALSE(report.violations.empty());
    EXPECT_NE(report.violations.front().message.text().find(named), std::string::npos);
  }
}

INSTANTIATE_TEST_SUITE_P(
    Library, NamedAnomalies,
    ::testing::Values(NamedAnomaly{"N-C20", "tables-cdc-filtered-away", "C-DBZ-54"},
                      NamedAnomaly{"N-C21", "tables-oversize-row", "C-SRC-7"},
                      NamedAnomaly{"N-C33", "tables-five-ways", "C-JSO-72"},
                      NamedAnomaly{"N-C34", "tables-late-commit-on-a-replica", "C-JSO-73"},
                      NamedAnomaly{"N-C38", "tables-half-a-batch", "C-INV-61"},
                      NamedAnomaly{"N-C40", "tables-other-unique-key",
                                   "an upsert matches on any unique key"},
                      NamedAnomaly{"N-C41", "tables-foreign-keys", "foreign key constraint fails"},
                      NamedAnomaly{"N-C42", "tables-text-key", "without a key length"},
                      NamedAnomaly{"N-C53", "tables-cdc-snapshot-overlap", "C-DBZ-32"},
                      NamedAnomaly{"N-C54", "tables-cdc-reset-log", "C-DBZ-54"},
                      NamedAnomaly{"N-C57", "tables-cdc", "C-DBZ-59"},
                      NamedAnomaly{"N-C64", "tables-cdc-two-snapshots", "C-INV-17"},
                      NamedAnomaly{"D-C71", "tables-cdc-unsynced-log", "C-DB-62"},
                      NamedAnomaly{"N-C72", "tables-cdc-forgetful-source", "C-DB-62"},
                      NamedAnomaly{"N-C73", "tables-semi-sync-phantom", "C-DB-73"}),
    [](const auto& each) { return each.param.row.front() + each.param.row.substr(2); });

}  // namespace
}  // namespace logquake::scenario
