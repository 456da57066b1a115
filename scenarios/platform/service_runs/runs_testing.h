// For tests: one run of a scenario of the kit, given as text or by its name, and what it stated.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario::runs {

using Texts = std::vector<std::string>;

inline const std::string one_broker =
    "[cluster]\nbrokers = 1\nproperties = '''\noffsets.topic.replication.factor=1\n"
    "offsets.topic.num.partitions=1\ngroup.initial.rebalance.delay.ms=100\n'''\n";

/// Puts the scenario on Kafka 3.7 with ZooKeeper, and so on Debezium 2.7.
inline std::string on_kafka_3_7(std::string text) {
  constexpr std::string_view header = "[cluster]\n";
  return text.insert(text.find(header) + header.size(), "version = \"3.7\"\n");
}

class Played {
 public:
  explicit Played(const std::string& text_or_name, Overrides overrides = {}, OwnCode code = {},
                  std::uint64_t seed = 1) {
    catalog_.add(kafka_kit()).add(services_kit(std::move(code))).add_library(library);
    // These tests are about causes: a harm without one still fails.
    overrides.sets.emplace_back(R"(expect.+.allow=["loss","divergence","outage"])");
    Problems problems("test.toml");
    std::optional<Scenario> scenario;
    if (text_or_name.find('\n') == std::string::npos) {
      scenario =
          load_scenario(format("{}/{}.toml", library, text_or_name), catalog_, overrides, problems);
    } else if (overrides.is_checked) {
      scenario = load_scenario_text(text_or_name, "test.toml", catalog_, overrides, problems);
    } else if (auto document = parse_document(text_or_name, problems)) {
      scenario = read_scenario(std::move(*document), "./test.toml", catalog_, overrides, problems);
    }
    if (scenario) report = run(*scenario, {.seed = seed, .record = true}).report;
    if (!scenario) refusal = problems.to_text();
  }

  /// Why it has not passed; empty where it has.
  std::string trouble() const {
    if (!refusal.empty() || report.verdict == report::Verdict::passed) return refusal;
    return report.violations.empty() ? report.stop : report.violations.front().message;
  }

  std::set<std::string> broken() const {
    std::set<std::string> clauses;
    for (const auto& violation : report.violations) clauses.insert(violation.clause);
    return clauses;
  }

  bool excuses(std::string_view clause) const {
    return std::ranges::find(report.anomalies, clause, &report::Anomaly::clause) !=
           report.anomalies.end();
  }

  /// The facts of a kind whose sentences have `part` in them.
  std::vector<sim::RecordedFact> facts(std::string_view kind, std::string_view part = {}) const {
    std::vector<sim::RecordedFact> found;
    for (const auto& fact : report.facts) {
      if (fact.kind == kind && fact.sentence.find(part) != std::string::npos) found.push_back(fact);
    }
    return found;
  }

  std::size_t count(std::string_view kind, std::string_view part = {}) const {
    return facts(kind, part).size();
  }

  report::RunReport report;
  std::string refusal;

 private:
  static inline const std::string library = std::string(LOGQUAKE_SOURCE_DIR) + "/scenarios/library";
  Catalog catalog_;
};

inline bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

}  // namespace logquake::scenario::runs
