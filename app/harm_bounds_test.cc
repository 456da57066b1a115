// An excuse must not cover a bug: harm totals are pinned, and so are the bugs that the ledger alone excuses.
#include <gtest/gtest.h>

#include <cstdint>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "harness/hunt/exam_paper.h"
#include "harness/run/runner.h"
#include "reports/outcome.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario::harm_bounds_test {
namespace {

class HarmBounds : public ::testing::Test {
 protected:
  HarmBounds() {
    catalog_.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
    catalog_.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
    paper_ = read_exam(find_exam(catalog_).value(), catalog_, problems_).value();
  }

  Scenario load(const ExamScenario& named, const std::vector<std::string>& defects = {}) {
    return load_scenario(named.path, catalog_, {named.sets, defects}, problems_).value();
  }

  /// The run of that seed without checkers, and without what the scenario forbids.
  static report::RunReport run_with_ledger_alone(const Scenario& swarm, std::uint64_t seed,
                                                 std::optional<sim::Strategy> strategy = {}) {
    auto scenario = for_seed(swarm, seed).value();
    scenario.swarm.settings.clear();  // or the run would draw them again
    if (auto* faults = scenario.document.find("faults")) faults->remove("sequence");
    scenario.checkers.clear();
    scenario.forbidden.clear();
    scenario.bans = {.internal = scenario.bans.internal};
    return run(scenario, {.seed = seed, .strategy = strategy.value_or(strategy_for(swarm, seed))})
        .report;
  }

  /// By harm and cause: "loss (acks=1)".
  static std::map<std::string, std::int64_t> excused_in(const report::RunReport& report) {
    std::map<std::string, std::int64_t> counts;
    for (const auto& flow : report.flows) {
      for (const auto& cause : flow.causes) {
        const bool is_harm =
            cause.harm != report::Harm::outage && cause.harm != report::Harm::filtering;
        if (is_harm && !cause.is_upstream && !cause.allowed_by.empty())
          counts[format("{} ({})", name_of(cause.harm), cause.allowed_by)] += cause.count;
      }
    }
    return counts;
  }

  Catalog catalog_;
  Problems problems_{"exam.toml"};
  ExamPaper paper_;
};

// A weak setting excuses any amount of its harm, so a model bug can hide in a higher total.
TEST_F(HarmBounds, TheSwarmsHaveTheirStoredTotals) {
  std::string totals;
  for (const auto& swarm : paper_.swarms) {
    const auto scenario = load(swarm);
    std::map<std::string, std::int64_t> counts;
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
      for (const auto& [cause, count] : excused_in(run(scenario, {.seed = seed}).report))
        counts[cause] += count;
    }
    for (const auto& [cause, count] : counts)
      totals += format("{}: {} {}\n", swarm.name, count, cause);
  }

  sim::testing::expect_golden(LOGQUAKE_SOURCE_DIR + "/app/testdata/harm-totals.txt", totals);
}

// Run under the label `slow`.
TEST_F(HarmBounds, DISABLED_TheLedgerAloneExcusesNoFurtherBug) {
  // This bug keeps a task running through a fault, so its producer retries, as the ledger says.
  const std::set<std::string> known{"connect.keep-work-without-coordinator"};
  std::set<std::string> excused;
  for (const auto& question : paper_.questions) {
    const auto broken = load(question.scenario, {question.defect});
    std::uint64_t seed = 1;
    while (seed <= 200 && run(broken, {.seed = seed}).report.violations.empty()) ++seed;
    const auto with_bug = run_with_ledger_alone(broken, seed);
    if (seed > 200 || with_bug.verdict != report::Verdict::passed || excused_in(with_bug).empty())
      continue;

    // A bug shifts the schedule, so the correct model gets other schedules and a few more seeds to
    // show the same harm.
    std::map<std::string, std::int64_t> without_bug;
    const auto correct = load(question.scenario);
    const auto note = [&without_bug](const report::RunReport& report) {
      for (const auto& [cause, count] : excused_in(report))
        without_bug[cause] = std::max(without_bug[cause], count);
    };
    for (auto other = seed; other < seed + 8; ++other) note(run_with_ledger_alone(correct, other));
    using Kind = sim::Strategy::Kind;
    for (const auto kind : {Kind::fifo, Kind::random, Kind::pct})
      note(run_with_ledger_alone(correct, seed, sim::Strategy{.kind = kind}));

    for (const auto& [cause, count] : excused_in(with_bug)) {
      if (count <= 2 * without_bug[cause]) continue;
      excused.insert(question.defect);
      std::cout << question.defect << " passes as " << cause << ": " << question.scenario.name
                << " --seed " << seed << ": " << count << ", and " << without_bug[cause]
                << " without the bug\n";
    }
  }
  EXPECT_EQ(excused, known);
}

}  // namespace
}  // namespace logquake::scenario::harm_bounds_test
