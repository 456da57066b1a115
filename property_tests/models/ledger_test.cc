// The ledger's counts for drawn pipelines are those of an independent oracle.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/testing/drawn_case.h"
#include "property_tests/gen/careless_pipelines.h"
#include "property_tests/models/ledger_oracle.h"
#include "reports/outcome.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::property {
namespace {

/// The target of each flow, and the words by which a scenario shows that it has that flow.
const std::map<std::string, std::string> parts{
    {"topic orders", "type = \"produce\""},
    {"group billing", "\"billing\"\ntopics = [\"orders\"]"},
    {"service mail", "[[service]]"},
    {"streams counter", "[[streams]]"},
    {"table copy.items", "\"topics\": \"items\""},
    {"replica", "[[replica]]"},
    {"its consumers", "[[queue]]"}};

OracleCounts counts_of(const report::Flow& flow) {
  return {flow.delivered, flow.duplicated, flow.stale, flow.lost + flow.pending + flow.removed};
}

/// By the names that the oracle has. It follows a message from its publisher to its consumer in
/// one step, where the ledger has two flows.
std::map<std::string, OracleCounts> ledger_counts(const report::RunReport& report) {
  std::map<std::string, OracleCounts> counts;
  for (const auto& flow : report.flows) {
    if (flow.not_checked.empty() && flow.kind != report::PipelineStage::route)
      counts[flow.to] = counts_of(flow);
  }
  for (const auto& flow : report.flows) {
    if (flow.kind == report::PipelineStage::route)
      counts["its consumers"].missing += counts_of(flow).missing;
  }
  return counts;
}

/// How many flows of each target were compared, and in how many of them data was harmed.
using Coverage = std::map<std::string, std::pair<int, int>>;

void compare_with_oracle(std::uint64_t number, const scenario::Catalog& catalog,
                         Coverage& coverage) {
  const auto text = "allow-dead-links = true\n" + careless_pipeline(number) +
                    "\n[[expect]]\nallow = [\"loss\", \"divergence\"]\n";
  SCOPED_TRACE(format("pipeline {}; run it with --seed {}:\n{}", number, number, text));
  scenario::Problems problems("drawn.toml");
  const auto scenario = scenario::scenario_of(parse_document(text, problems).value(), catalog);
  LedgerOracle oracle;
  scenario::RunRequest request;
  request.seed = number;
  request.watch = [&oracle](sim::Simulation& simulation) { oracle.watch(simulation); };

  const auto report = run(scenario, request).report;

  // No defect is planted and nothing is forbidden, so every harm has a setting or a fault as cause.
  ASSERT_NE(report.verdict, report::Verdict::crashed) << report.stop;
  ASSERT_TRUE(report.violations.empty()) << report.violations.front().message;
  for (const auto& doubt : report.doubts)
    EXPECT_FALSE(doubt.text().starts_with("ledger:")) << doubt;
  const auto has = [&text](std::string_view words) {
    return text.find(words) != std::string::npos;
  };
  auto ledger = ledger_counts(report);
  for (const auto& [target, words] : parts) {
    if (!has(words) || !oracle.counts().contains(target)) continue;
    // Where the processing takes no time, a poll is the processing.
    const bool is_instant = target == "group billing" && !has("\"50ms\"") && !has("in_background");
    auto expected = oracle.counts().at(is_instant ? "polls of billing" : target);
    auto found = ledger[target];
    // The oracle cannot tell an outdated row whose update is on its way from a wrong one.
    if (target == "table copy.items" || target == "replica") {
      const auto is_behind = [&name = target](const report::Flow& flow) {
        return flow.to == name && flow.pending > 0;
      };
      for (auto* counts : {&expected, &found}) {
        if (std::ranges::any_of(report.flows, is_behind))
          counts->missing += std::exchange(counts->wrong, 0);
      }
    }
    EXPECT_EQ(found, expected) << target;
    const bool is_harmed = expected != OracleCounts{.once = expected.once};
    ++coverage[target].first;
    coverage[target].second += is_harmed ? 1 : 0;
    if (is_harmed && report.verdict == report::Verdict::passed && !has("cleanup.policy=compact")) {
      EXPECT_TRUE(report::has_passed_with_harm(report)) << "the headline hides it: " << target;
    }
  }
}

class DrawnPipelines : public ::testing::TestWithParam<std::uint64_t> {};

// Two halves, for two cores. LOGQUAKE_PROPERTY_SIZE=15 makes it 3,000 pipelines.
TEST_P(DrawnPipelines, HaveTheCountsOfTheOracle) {
  const char* size = std::getenv("LOGQUAKE_PROPERTY_SIZE");
  const auto last = 200 * (size == nullptr ? 1 : std::strtoull(size, nullptr, 10));
  scenario::Catalog catalog;
  catalog.add(scenario::kafka_kit()).add(scenario::services_kit());
  Coverage coverage;

  for (auto number = GetParam(); number <= last; number += 2)
    compare_with_oracle(number, catalog, coverage);

  for (const auto& [target, words] : parts) {
    const auto [compared, harmed] = coverage[target];
    std::cout << target << ": " << compared << " flows compared, " << harmed << " with harm\n";
    EXPECT_GT(harmed, 0) << target;
    EXPECT_GT(compared, harmed) << target;
  }
}

INSTANTIATE_TEST_SUITE_P(Ledger, DrawnPipelines, ::testing::Values(1, 2));

}  // namespace
}  // namespace logquake::property
