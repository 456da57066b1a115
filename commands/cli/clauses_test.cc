#include "commands/cli/clauses.h"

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

/// The clauses that the code in a folder names in its texts.
std::set<std::string> clauses_named_in(const std::string& folder) {
  std::set<std::string> names;
  const std::regex clause("\"((?:[KCZGS]|PG)-[A-Z]+-[0-9]+[a-z]?)\"");
  const auto root = std::filesystem::path(LOGQUAKE_SOURCE_DIR) / folder;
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
  auto named = clauses_named_in("scenarios");
  for (const auto* folder : {"harness", "commands", "importers", "app"})
    named.merge(clauses_named_in(folder));

  EXPECT_GT(named.size(), 50U);
  for (const auto& name : named) EXPECT_TRUE(known.contains(name)) << name;
}

TEST(Clauses, AreThoseOfThePage) {
  std::string page =
      "# Rules in one sentence\n\nReports cite the rule that was violated, or that allows an "
      "anomaly. These summaries omit each rule's\npreconditions; `logquake explain K-INV-2` prints "
      "the full text.\n\n| Rule | Summary |\n|---|---|\n";
  for (const auto& clause : clauses()) page += format("| {} | {} |\n", clause.name, clause.text);

  sim::testing::expect_golden(std::string(LOGQUAKE_SOURCE_DIR) + "/docs/spec/clauses.md", page);
}

}  // namespace
}  // namespace logquake::scenario
