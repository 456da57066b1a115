// Runs the models on the stored fault plans, and compares with what the real code did. See README.md.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "commands/confirm/confirmation.h"
#include "harness/document/document.h"
#include "harness/document/json_fields.h"
#include "harness/scenario/stored_defaults.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::confirm {
namespace {

const std::string folder = LOGQUAKE_SOURCE_DIR + "/conformance/faults/";
constexpr std::uint64_t model_seeds = 20;

struct StoredPlan {
  std::string name;
  std::uint64_t seed = 0;
  std::string scenario;
  std::string runtime;
  RunOutcome real;
  LOGQUAKE_FIELDS(name, seed, scenario, runtime, real);
};

bool are_near(std::int64_t one, std::int64_t other, std::int64_t room) {
  const auto gap = std::abs(one - other);
  return gap <= room || 4 * gap <= std::max(one, other);
}

/// The measures that are outside their tolerances.
std::vector<std::string> disagreements(const RunOutcome& model, const RunOutcome& real) {
  std::vector<std::string> all;
  const auto compare = [&all](const std::string& what, std::int64_t of_model, std::int64_t of_real,
                              std::int64_t room) {
    if (!are_near(of_model, of_real, room))
      all.push_back(format("{}: model {}, real {}", what, of_model, of_real));
  };
  if (model.verdict != real.verdict)
    all.push_back(format("verdict: model {} {}, real {} {}", model.verdict, model.doubt,
                         real.verdict, real.doubt));
  for (const auto& flow : model.flows) {
    const auto other = std::ranges::find(real.flows, flow.where, &FlowCounts::where);
    if (other == real.flows.end()) continue;
    compare(flow.where + " lost", flow.lost, other->lost, flow.lost * other->lost > 0 ? 5 : 0);
    compare(flow.where + " stale", flow.stale, other->stale, flow.stale * other->stale > 0 ? 5 : 0);
    compare(flow.where + " duplicated", flow.duplicated, other->duplicated,
            std::max<std::int64_t>(5, std::max(flow.total, other->total) / 10));
  }
  compare("failed writes", model.failed_writes, real.failed_writes, 5);
  for (const auto& writes : model.unavailable) {
    const auto other = std::ranges::find(real.unavailable, writes.where, &WriteOutage::where);
    if (other != real.unavailable.end())
      compare(writes.where + " unavailable ms", writes.ms, other->ms, 5000);
  }
  return all;
}

/// An entry of differences.txt starts with the plan's name and a colon.
std::set<std::string> known_differences() {
  std::set<std::string> names;
  std::ifstream file(folder + "differences.txt");
  for (std::string line; std::getline(file, line);) {
    if (!line.empty() && line.front() != '#' && line.front() != ' ')
      names.insert(line.substr(0, line.find(':')));
  }
  return names;
}

class UnderFaults : public ::testing::Test {
 protected:
  UnderFaults() {
    catalog_.add(kafka_kit()).add(services_kit());
    const char* named = std::getenv("LOGQUAKE_FAULT_RECORDING");
    is_stored_recording_ = named == nullptr;
    std::ifstream file(named != nullptr ? named : folder + "recorded.jsonl");
    for (std::string line; std::getline(file, line);)
      plans_.push_back(from_json_line<StoredPlan>(line));
  }

  /// Is empty if the real outcome is that of one of the seeds, because timing decides many plans.
  std::string disagreement_in(const StoredPlan& plan, std::vector<std::string> defects = {}) {
    Problems problems(plan.name);
    auto document = parse_document(plan.scenario, problems).value();
    name_defaults(document, former_defaults);  // as for any stored run
    const auto scenario = read_scenario(std::move(document), "./plan.toml", catalog_,
                                        {.defects = std::move(defects)}, problems);
    if (!scenario) return problems.to_text();
    std::vector<std::string> nearest;
    for (auto seed = plan.seed; seed < plan.seed + model_seeds; ++seed) {
      auto found =
          disagreements(outcome_of(run(*scenario, {.seed = seed}), scenario->document), plan.real);
      if (found.empty()) return {};
      if (nearest.empty() || found.size() < nearest.size()) nearest = std::move(found);
    }
    return joined(nearest, "; ");
  }

  Catalog catalog_;
  std::vector<StoredPlan> plans_;
  bool is_stored_recording_ = true;
};

TEST_F(UnderFaults, TheModelsAgreeWithTheRealCodeButForTheKnownDifferences) {
  auto known = known_differences();
  for (const auto& plan : plans_) {
    const auto found = disagreement_in(plan);
    if (known.erase(plan.name) == 0) {
      EXPECT_EQ(found, "") << plan.name << " is not in differences.txt";
    } else if (is_stored_recording_) {
      // In a new recording a race may go the model's way, as when Kafka fences brokers in id order.
      EXPECT_NE(found, "") << plan.name << " agrees: remove it from differences.txt";
    }
  }
  EXPECT_EQ(known, std::set<std::string>()) << "these are no stored plans";
  EXPECT_GE(plans_.size(), 204U);
}

TEST_F(UnderFaults, AnInjectedBugDisagrees) {
  for (const auto& [name, defect] : {std::pair("leader-dies", "broker.ack-before-replication"),
                                     {"retry-leader", "log.skip-sequence-check"}}) {
    const auto plan = std::ranges::find(plans_, name, &StoredPlan::name);
    ASSERT_NE(plan, plans_.end()) << name;
    EXPECT_NE(disagreement_in(*plan, {defect}), "") << defect;
  }
}

}  // namespace
}  // namespace logquake::scenario::confirm
