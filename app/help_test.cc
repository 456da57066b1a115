// The help, the manual and `list`, with all the plugins of the program.
#include "commands/cli/help.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>

#include "commands/cli/command_line_testing.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario::help_test {
namespace {

class ProgramHelp : public testing::CommandLineTest {
 protected:
  ProgramHelp() : CommandLineTest(testing::gossip_catalog()) {
    catalog_.add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
  }

  std::set<std::string> listed(std::vector<std::string> words) {
    words.insert(words.begin(), {"list", "--format", "json"});
    std::set<std::string> names;
    for (const auto& item : nlohmann::json::parse(ask(words).out))
      names.insert(item.at("name").get<std::string>());
    return names;
  }
};

TEST_F(ProgramHelp, BeginsWithKafka) {
  const auto help = ask({"--help"}).out;

  EXPECT_LT(help.find("Kafka"), help.find('\n'));
  EXPECT_NE(help.find("\n  logquake run kafka-acks-1 "), std::string::npos) << help;
}

TEST_F(ProgramHelp, ExamplesUseFlagsAndScenariosThatExist) {
  const auto scenarios = listed({});
  auto examples = first_examples();
  for (const auto& command : all_commands())
    examples.insert(examples.end(), command.examples.begin(), command.examples.end());
  for (const auto& line : example_lines(examples, catalog_)) {
    std::istringstream words(line);
    std::string command;
    words >> command >> command;
    const auto help = ask({command, "--help"}).out;
    bool is_scenario = command == "run" || command == "hunt" || command == "check";
    for (std::string word; words >> word && word != "#" && word != "--"; is_scenario = false) {
      if (word.starts_with("--")) {
        EXPECT_NE(help.find("\n  " + word + " "), std::string::npos) << line;
      } else if (is_scenario && !word.ends_with(".toml")) {
        EXPECT_TRUE(scenarios.contains(word)) << line;
      }
    }
  }
}

TEST_F(ProgramHelp, TheReferencePageIsTheManual) {
  sim::testing::expect_golden(LOGQUAKE_SOURCE_DIR + "/docs/command-line.md",
                              ask({"manual", "--format", "markdown"}).out);
}

TEST_F(ProgramHelp, TheManualIsRoffWhateverFormatReportsHave) {
  ::setenv("LOGQUAKE_FORMAT", "json", 1);
  const auto page = ask({"manual"}).out;
  ::unsetenv("LOGQUAKE_FORMAT");

  EXPECT_TRUE(page.starts_with(".TH \"LOGQUAKE\" 1 "));
  for (const auto* part : {"\n.SS hunt\n", "\n.SH EXIT CODES\n", "\n.TP\n\\fB\\-\\-seed N\\fR\n"})
    EXPECT_NE(page.find(part), std::string::npos) << part;
  EXPECT_EQ(ask({"manual", "--format", "json"}).code, 4);
  EXPECT_EQ(ask({"completion", "fish"}).code, 4);
}

TEST_F(ProgramHelp, ListSearchesNamesAndDescriptions) {
  const auto cdc = listed({"cdc"});

  EXPECT_TRUE(cdc.contains("tables-cdc"));
  EXPECT_FALSE(cdc.contains("kafka-acks-1"));
  EXPECT_EQ(listed({"scenarios", "CDC"}), cdc);
  EXPECT_EQ(listed({"cdc", "purged-log"}), std::set<std::string>{"tables-cdc-purged-log"});
  EXPECT_TRUE(listed({"acks=1"}).contains("kafka-acks-1"));
  EXPECT_TRUE(listed({"checkers", "offset"}).contains("committed-offsets-exist"));
  EXPECT_TRUE(listed({"workloads", "produce"}).contains("topic"));
  EXPECT_EQ(ask({"list", "cdc", "oracle"}).err,
            "logquake: list scenarios: no name or description contains \"cdc\" and \"oracle\"\n");
  EXPECT_TRUE(ask({"list", "chekcrs"}).err.ends_with("did you mean \"checkers\"?\n"));
}

TEST_F(ProgramHelp, ListGroupsScenariosBySystem) {
  const auto text = ask({"list"}).out;

  EXPECT_TRUE(text.starts_with("Kafka\n"));
  std::size_t at = 0;
  for (const auto* next : {"\nkafka-acks-1 ", "\nKafka Connect\n", "\ncdc-swarm ",
                           "\nKafka Streams\n", "\nstreams-counts ", "\nGossip\n"}) {
    at = text.find(next, at);
    ASSERT_NE(at, std::string::npos) << next;
  }
  EXPECT_EQ(text.find("\nOther\n"), std::string::npos);
}

TEST_F(ProgramHelp, ListPrintsNothingTwice) {
  for (const auto* kind : {"bars", "checkers"}) {
    std::istringstream lines(ask({"list", kind}).out);
    std::set<std::string> seen;
    for (std::string line; std::getline(lines, line);)
      EXPECT_TRUE(line.starts_with(' ') || seen.insert(line).second) << line;
    EXPECT_FALSE(seen.empty());
  }
}

}  // namespace
}  // namespace logquake::scenario::help_test
