// Runs the examples of the READMEs and the docs.
//
//     ```console            each "$ " line is run, all of a page in one folder. The lines below it
//                           must be in its output, in order; "…" or a blank line skips output. The
//                           exit code must be 0, or N if the command ends with "# exit code N"
//     ```toml               a whole scenario, saved as example.toml; `logquake check` must accept it
//     ```toml extends=FILE  the same, once it is appended to FILE
#include <gtest/gtest.h>

#include <filesystem>
#include <iomanip>
#include <sstream>
#include <string>
#include <vector>

#include "app/init/init.h"
#include "commands/cli/command_line_testing.h"
#include "harness/document/patterns.h"
#include "harness/run/runner.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"

namespace logquake::scenario::readme_test {
namespace {

const std::filesystem::path checkout = LOGQUAKE_SOURCE_DIR;

/// Pages wrap lines at other places than the terminal does.
std::string single_spaced(const std::string& text) {
  std::istringstream words(text);
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  return line;
}

struct CodeBlock {
  std::string info;  // what follows the opening fence
  std::string text;
};

std::vector<CodeBlock> code_blocks_of(const std::string& page) {
  std::vector<CodeBlock> blocks;
  std::istringstream lines(testing::content_of(checkout / page));
  bool is_inside = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("```")) {
      is_inside = !is_inside;
      if (is_inside) blocks.push_back({line.substr(3), ""});
    } else if (is_inside) {
      blocks.back().text += line + "\n";
    }
  }
  return blocks;
}

struct ShownCommand {
  std::string line;
  std::vector<std::string> excerpts;
};

std::vector<ShownCommand> shown_commands_in(const std::string& session) {
  std::vector<ShownCommand> commands;
  std::istringstream lines(session);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("$ ") || commands.empty()) {
      commands.push_back({line.substr(2), {""}});
    } else if (const auto text = single_spaced(line); text.empty() || text == "…") {
      commands.back().excerpts.emplace_back();
    } else {
      commands.back().excerpts.back() += " " + text;
    }
  }
  return commands;
}

Catalog shipped_catalog() {
  Catalog catalog;
  catalog.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
  catalog.set_environment_drafter(init::draft_scenario);
  add_library_folders(catalog, LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  return catalog;
}

class PageExamples : public testing::CommandLineTest {
 protected:
  PageExamples() : CommandLineTest(shipped_catalog()) {}

  void run_page(const std::string& page) {
    const std::string extends = "toml extends=";
    int examples = 0;
    for (const auto& [info, text] : code_blocks_of(page)) {
      if (info == "console") {
        for (const auto& command : shown_commands_in(text)) run_shown(command);
      } else if (info == "toml") {
        expect_accepted(text);
      } else if (info.starts_with(extends)) {
        expect_accepted(testing::content_of(checkout / info.substr(extends.size())) + text);
      } else {
        continue;
      }
      ++examples;
    }
    EXPECT_GT(examples, 0) << page;
  }

 private:
  void expect_accepted(const std::string& toml) {
    write("example.toml", toml);
    const auto answer = ask({"check", (folder_ / "example.toml").string()});
    EXPECT_EQ(answer.code, 0) << answer.err << toml;
  }

  void run_shown(const ShownCommand& command) {
    SCOPED_TRACE(command.line);
    std::istringstream typed(command.line);
    std::string program;
    typed >> program;
    std::vector<std::string> words;
    for (std::string word; typed >> std::quoted(word) && word != "#";) words.push_back(word);
    if (program == "cd") return std::filesystem::current_path(words.at(0));
    if (program == "cp") {
      return std::filesystem::copy(checkout / words.at(words.size() - 2), words.back(),
                                   std::filesystem::copy_options::recursive);
    }
    if (program == "sed") {  // sed -i s/OLD/NEW/ FILE, with plain texts
      const auto pattern = config::captured(words.at(1), "^s/(.*?)/");
      const auto text = config::captured(words.at(1), "/([^/]*)/$");
      return write(words.at(2), config::replaced(testing::content_of(words.at(2)), pattern, text));
    }
    ASSERT_EQ(program, "logquake");

    const auto answer = ask(words);

    const bool names_code = command.line.find("# exit code ") != std::string::npos;
    EXPECT_EQ(answer.code, names_code ? command.line.back() - '0' : 0) << answer.err << answer.out;
    const auto printed = " " + single_spaced(answer.err + answer.out);
    std::size_t at = 0;
    for (const auto& excerpt : command.excerpts) {
      at = printed.find(excerpt, at);
      ASSERT_NE(at, std::string::npos) << "not printed:" << excerpt << "\n" << answer.out;
      at += excerpt.size();
    }
  }
};

TEST_F(PageExamples, Readme) { run_page("README.md"); }
// What the README calls lost stays lost, and the table that it shows as complete stays so.
TEST_F(PageExamples, TheReadmesRunHasItsFinalResult) {
  std::filesystem::copy(checkout / "examples/cdc-project", ".",
                        std::filesystem::copy_options::recursive);
  ASSERT_EQ(ask({"init"}).code, 0);
  Problems problems("logquake.toml");
  const auto scenario = load_scenario("logquake.toml", catalog_, {}, problems).value();
  const auto columns_after = [&scenario](Duration linger) {
    std::vector<std::string> columns;
    for (const auto& flow : run(scenario, {.seed = 3, .linger = linger}).report.flows)
      columns.push_back(format("{} {} {} {}", flow.to, flow.delivered, flow.lost, flow.stale));
    return columns;
  };

  EXPECT_EQ(columns_after({}), columns_after(std::chrono::minutes(10)));
}

TEST_F(PageExamples, FirstRun) { run_page("docs/first-run.md"); }
TEST_F(PageExamples, ClassTutorial) { run_page("docs/class-tutorial.md"); }
TEST_F(PageExamples, KoreanClassTutorial) { run_page("docs/class-tutorial.ko.md"); }
TEST_F(PageExamples, YourPipeline) { run_page("docs/your-pipeline.md"); }
TEST_F(PageExamples, CompareConfigurations) { run_page("docs/compare-configurations.md"); }
TEST_F(PageExamples, Debugging) { run_page("docs/debugging.md"); }
TEST_F(PageExamples, ScenarioFile) { run_page("docs/scenario-file.md"); }
TEST_F(PageExamples, Faults) { run_page("docs/faults.md"); }
TEST_F(PageExamples, Invariants) { run_page("docs/invariants.md"); }

TEST_F(PageExamples, TheLinksOfTheExplanationsReplayWhatTheirPicturesShow) {
  for (const auto& [page, shown] : {std::pair("docs/replication.md", "2 of 7 acknowledged records"),
                                    {"docs/quorums.md", "controller-1 crashes"},
                                    {"docs/copying-a-table.md", "copy.history"}}) {
    const auto link = config::captured(testing::content_of(checkout / page), R"((#run=[\w-]+))");
    EXPECT_NE(ask({"replay", link, "--full"}).out.find(shown), std::string::npos) << page;
  }
}

TEST(KoreanReadme, ShowsTheSameCommandsAndOutput) {
  const auto sessions_of = [](const std::string& page) {
    std::string sessions;
    for (const auto& block : code_blocks_of(page))
      sessions += block.info == "console" ? block.text : "";
    return sessions;
  };

  EXPECT_EQ(sessions_of("README.ko.md"), sessions_of("README.md"));
  EXPECT_EQ(sessions_of("docs/first-run.ko.md"), sessions_of("docs/first-run.md"));
}

}  // namespace
}  // namespace logquake::scenario::readme_test
