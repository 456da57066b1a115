// What a real MariaDB 10.11 answered to the scripts in testdata/, and what this model answers.
// Re-record: conformance/database/record
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "models/database/execution/script.h"

namespace logquake::database {
namespace {

std::string content_of(const std::filesystem::path& path) {
  std::ifstream in(path);
  EXPECT_TRUE(in) << path;
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

EngineCarrier clock_of_tests() {
  EngineCarrier carrier;
  carrier.now = [] { return WallTime(std::chrono::seconds(1'720'064'038)); };
  return carrier;
}

std::string answers_to(const std::string& name) {
  const auto folder = std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "models/database/testdata";
  Engine engine({}, clock_of_tests());
  EXPECT_TRUE(engine.create_database("d").ok());
  return run_script(engine, content_of(folder / (name + ".sql")), "d");
}

/// Statements with their answers.
std::vector<std::string> blocks_of(const std::string& text) {
  std::vector<std::string> blocks;
  std::size_t begin = 0;
  while (begin < text.size()) {
    const auto next = text.find("\n> ", begin);
    blocks.push_back(text.substr(begin, next == std::string::npos ? next : next + 1 - begin));
    begin = next == std::string::npos ? text.size() : next + 1;
  }
  return blocks;
}

void compare_with_recording(const std::string& name) {
  const auto folder = std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "models/database/testdata";
  const auto recorded = blocks_of(content_of(folder / (name + ".answers")));
  const auto answered = blocks_of(answers_to(name));

  ASSERT_EQ(answered.size(), recorded.size());
  for (std::size_t i = 0; i < recorded.size(); ++i) EXPECT_EQ(answered[i], recorded[i]);
}

TEST(Recordings, AutoIncrementCountsAsTheRealServerDoes) {
  compare_with_recording("auto_increment");
}
TEST(Recordings, ValuesAreConvertedAsTheRealServerDoes) { compare_with_recording("conversions"); }
TEST(Recordings, TablesAreDefinedAsTheRealServerDoes) { compare_with_recording("definitions"); }
TEST(Recordings, MistakesAreAnsweredAsTheRealServerDoes) { compare_with_recording("errors"); }
TEST(Recordings, ExpressionsYieldWhatTheRealServerYields) { compare_with_recording("expressions"); }
TEST(Recordings, QueriesAreAnsweredAsTheRealServerDoes) { compare_with_recording("queries"); }
TEST(Recordings, SyntaxErrorsAreWordedAsTheRealServerDoes) { compare_with_recording("syntax"); }
TEST(Recordings, TransactionsBeginAndEndAsTheRealServerDoes) {
  compare_with_recording("transactions");
}

TEST(Recordings, UsersAndDatabasesAreMadeAsTheRealServerDoes) {
  compare_with_recording("accounts");
}
TEST(Recordings, TablesAreAlteredAsTheRealServerDoes) { compare_with_recording("alter"); }
TEST(Recordings, DefaultsAndChecksHoldAsInTheRealServer) { compare_with_recording("defaults"); }
TEST(Recordings, WithoutStrictModeValuesAreCutAsTheRealServerDoes) {
  compare_with_recording("forgiving");
}
TEST(Recordings, FunctionsYieldWhatTheRealServerYields) { compare_with_recording("functions"); }
TEST(Recordings, KeysAreMadeAsTheRealServerDoes) { compare_with_recording("keys"); }
TEST(Recordings, BitsAndYearsAreKeptAsTheRealServerDoes) {
  compare_with_recording("bits_and_years");
}
TEST(Recordings, ListedValuesAreKeptAsTheRealServerDoes) { compare_with_recording("lists"); }
TEST(Recordings, ForeignKeysHoldAsInTheRealServer) { compare_with_recording("references"); }
TEST(Recordings, VariablesAreSetAsTheRealServerDoes) { compare_with_recording("variables"); }
TEST(Recordings, TablesAreJoinedAsByTheRealServer) { compare_with_recording("joins"); }
TEST(Recordings, GroupsAndSubqueriesYieldWhatTheRealServerYields) {
  compare_with_recording("groups");
}
TEST(Recordings, UnionsViewsAndCopiesAreThoseOfTheRealServer) {
  compare_with_recording("unions_and_views");
}
TEST(Recordings, ChangesGoThroughViewsAsOnTheRealServer) { compare_with_recording("view_changes"); }
TEST(Recordings, TheInformationSchemaTellsWhatTheRealServerTells) {
  compare_with_recording("information");
}
TEST(Recordings, RarerFunctionsYieldWhatTheRealServerYields) {
  compare_with_recording("more_functions");
}

TEST(Recordings, FrameworkStatementsMatchTheRealServer) { compare_with_recording("frameworks"); }
TEST(Recordings, CastsMatchTheRealServer) { compare_with_recording("casts"); }
TEST(Recordings, BinaryCollationsMatchTheRealServer) { compare_with_recording("collations"); }
TEST(Recordings, GeneratedValuesMatchTheRealServer) { compare_with_recording("generated"); }

TEST(Recordings, OnlyWhatTheRealServerCannotParseIsASyntaxError) {
  const auto recorded = blocks_of(content_of(std::filesystem::path(LOGQUAKE_SOURCE_DIR) /
                                             "models/database/testdata/unmodelled.answers"));
  const auto answered = blocks_of(answers_to("unmodelled"));

  ASSERT_EQ(answered.size(), recorded.size());
  for (std::size_t i = 0; i < recorded.size(); ++i) {
    const bool is_valid = recorded[i].find("\nERROR 1064") == std::string::npos;
    EXPECT_NE(answered[i].find(is_valid ? "\nERROR 1235" : "\nERROR 1064"), std::string::npos)
        << answered[i];
  }
}

/// Without what only the client's table makes of a text, and without the spelling of conditions,
/// which the real server normalises.
std::string in_essence(const std::string& text) {
  std::string essence;
  for (const char letter : text) {
    if (letter == '`') continue;
    const bool repeats = (letter == ' ' || letter == '-') && essence.ends_with(letter);
    if (!repeats)
      essence += letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter + 32) : letter;
  }
  return essence;
}

/// Files as people have them lying about: dumps, exports, scripts of tutorials and frameworks.
class SavedFiles : public ::testing::TestWithParam<std::string> {};

TEST_P(SavedFiles, AreLoadedAsByTheRealServer) {
  const auto folder = std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "models/database/testdata/saved";
  Engine engine({}, clock_of_tests());
  const auto loaded =
      apply_initial(engine, {{.name = "d", .sql = content_of(folder / (GetParam() + ".sql"))}});
  ASSERT_TRUE(loaded.ok()) << "line " << loaded.error().line << ": " << to_string(loaded.error());

  std::string questions;
  for (const std::string& database : engine.databases()) {
    for (const std::string& table : engine.tables_of(database)) {
      const std::string name = quoted_name(database) + "." + quoted_name(table);
      questions += "show create table " + name + ";select * from " + name + " order by 1;";
    }
  }
  const auto recorded = blocks_of(content_of(folder / (GetParam() + ".answers")));
  const auto answered = blocks_of(run_script(engine, questions, "d"));
  ASSERT_EQ(answered.size(), recorded.size());
  for (std::size_t i = 0; i < recorded.size(); ++i)
    EXPECT_EQ(in_essence(answered[i]), in_essence(recorded[i]));
}

std::vector<std::string> saved_files() {
  std::vector<std::string> names;
  const auto folder = std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "models/database/testdata/saved";
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (entry.path().extension() == ".sql") names.push_back(entry.path().stem().string());
  }
  std::sort(names.begin(), names.end());
  return names;
}
INSTANTIATE_TEST_SUITE_P(Database, SavedFiles, ::testing::ValuesIn(saved_files()),
                         [](const auto& tested) {
                           std::string name = tested.param;
                           std::erase_if(name, [](char c) { return c == '-' || c == '.'; });
                           return name;
                         });

}  // namespace
}  // namespace logquake::database
