// What people bring from tutorials, questions and their own machines, each a small scenario that
// says what must become of it: testdata/inputs.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "reports/text/text_report.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/ascii.h"

namespace logquake::scenario {
namespace {

const std::filesystem::path inputs_folder =
    std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "scenarios/platform/testdata/inputs";

/// The comments at the top of an input: "# expected: passed" (a verdict, several where the reason
/// counts and not its name, or "refused" by the check), "# says: ..." (what must be told),
/// "# unchecked: ..." (it is run although the check would refuse it).
struct Expectation {
  std::string outcome;
  bool is_checked = true;
  std::vector<std::string> says;
};

Expectation expectation_of(const std::filesystem::path& input) {
  Expectation expected;
  std::ifstream file(input);
  for (std::string line; std::getline(file, line) && line.starts_with("# ");) {
    constexpr std::string_view outcome = "# expected: ";
    constexpr std::string_view says = "# says: ";
    if (line.starts_with("# unchecked: ")) expected.is_checked = false;
    if (line.starts_with(outcome)) expected.outcome = line.substr(outcome.size());
    if (line.starts_with(says)) expected.says.push_back(line.substr(says.size()));
  }
  return expected;
}

struct Outcome {
  std::string name;
  std::string told;
};

std::string lines_of(const std::vector<Problem>& problems) {
  std::string text;
  for (const auto& problem : problems) text += to_string(problem) + "\n";
  return text;
}

Outcome outcome_of(const std::filesystem::path& input, const Catalog& catalog, bool is_checked) {
  Problems problems("");
  const auto scenario =
      load_scenario(input.string(), catalog, {.is_checked = is_checked}, problems);
  auto told = lines_of(problems.notices()) + lines_of(problems.sorted());
  if (!scenario) return {"refused", told};
  const auto report = run(*scenario, {.seed = 1, .record = true}).report;
  constexpr std::size_t unbroken = 10'000;  // so that sentences can be looked for
  told += report::text_report(report, {.columns = unbroken});
  return {std::string(name_of(report.verdict)), told};
}

class Inputs : public ::testing::TestWithParam<std::string> {};

TEST_P(Inputs, BecomeWhatTheySay) {
  Catalog catalog;
  catalog.add(kafka_kit());
  const auto input = inputs_folder / (GetParam() + ".toml");
  const auto expected = expectation_of(input);

  const auto outcome = outcome_of(input, catalog, expected.is_checked);

  EXPECT_NE((" " + expected.outcome + " ").find(" " + outcome.name + " "), std::string::npos)
      << "expected " << expected.outcome << ", found " << outcome.name << "\n"
      << outcome.told;
  for (const auto& each : expected.says)
    EXPECT_NE(outcome.told.find(each), std::string::npos) << each << "\nin\n" << outcome.told;
}

std::vector<std::string> input_names() {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(inputs_folder)) {
    if (entry.path().extension() == ".toml") names.push_back(entry.path().stem().string());
  }
  std::sort(names.begin(), names.end());
  return names;
}

INSTANTIATE_TEST_SUITE_P(Kafka, Inputs, ::testing::ValuesIn(input_names()), [](const auto& tested) {
  std::string name;
  bool begins = true;
  for (const char c : tested.param) {
    if (c != '-') name += begins ? to_upper(c) : c;
    begins = c == '-';
  }
  return name;
});

}  // namespace
}  // namespace logquake::scenario
