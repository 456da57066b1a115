#include "harness/cli/clauses.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <string>

#include "sim/base/format.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario {
namespace {

/// The clauses that the scenarios' own code names in its texts.
std::set<std::string> named_in_scenarios() {
  std::set<std::string> names;
  const std::regex clause("\"([KCZGS]-[A-Z]+-[0-9]+[a-z]?)\"");
  const auto root = std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "scenarios";
  for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
    const auto name = entry.path().filename().string();
    if (!name.ends_with(".cc") || name.ends_with("_test.cc") || name == "clauses.cc") continue;
    std::ifstream file(entry.path());
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    for (std::sregex_iterator at(text.begin(), text.end(), clause), end; at != end; ++at)
      names.insert((*at)[1]);
  }
  return names;
}

TEST(Clauses, AreThereForWhateverAReportNames) {
  std::set<std::string> known;
  for (const auto& clause : clauses())
    EXPECT_TRUE(known.emplace(clause.name).second) << clause.name;
  const auto named = named_in_scenarios();

  EXPECT_GT(named.size(), 50U);
  for (const auto& name : named) EXPECT_TRUE(known.contains(name)) << name;
}

TEST(Clauses, AreThoseOfThePage) {
  std::string page =
      "# Clauses\n\nVerdicts name the rule that was broken, or that excuses a surprise. In short, "
      "and without "
      "the conditions\nunder which each holds (`logquake explain K-INV-2` says the same):\n\n"
      "| Clause | What it says |\n|---|---|\n";
  for (const auto& clause : clauses()) page += format("| {} | {} |\n", clause.name, clause.text);

  sim::testing::expect_golden(std::string(LOGQUAKE_SOURCE_DIR) + "/docs/clauses.md", page);
}

}  // namespace
}  // namespace logquake::scenario
