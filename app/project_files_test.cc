// Users' configuration files and `init`, by the cases in importers/testdata and app/init/testdata. A case is:
//
//     === Name
//     @@ FILE       the lines below are its content
//     $0 ARGUMENTS  runs logquake and expects this exit code
//     $ load FILE   prints a scenario's notices and its effective text
//     $ cat FILE
//     + TEXT        the output has this, whatever its line breaks
//     ! TEXT        it has not
#include <gtest/gtest.h>

#include <map>
#include <sstream>

#include "app/init/init.h"
#include "commands/cli/command_line_testing.h"
#include "harness/scenario/scenario.h"
#include "importers/settings.h"
#include "importers/variables.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario {
namespace {

struct FilesCase {
  std::string name;
  std::map<std::string, std::string> files;
  std::vector<std::string> steps;
};
void PrintTo(const FilesCase& tested, std::ostream* out) { *out << tested.name; }

std::vector<FilesCase> cases_of(const std::string& folder) {
  std::vector<FilesCase> cases;
  for (const auto& path : config::files_in(LOGQUAKE_SOURCE_DIR + "/" + folder + "/testdata")) {
    std::ifstream lines(path);
    std::string file;
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("=== ")) {
        cases.push_back({line.substr(4)});
      } else if (line.starts_with("@@ ")) {
        cases.back().files[file = line.substr(3)];
      } else if (!line.starts_with('$') && cases.back().steps.empty()) {
        cases.back().files[file] += line + "\n";
      } else if (!line.empty()) {
        cases.back().steps.push_back(line);
      }
    }
  }
  return cases;
}

std::string on_one_line(const std::string& text) {
  std::istringstream words(text);
  std::string line;
  for (std::string word; words >> word;) line += word + " ";
  return line;
}

class ProjectFiles : public testing::CommandLineTest,
                     public ::testing::WithParamInterface<FilesCase> {
 protected:
  ProjectFiles() : CommandLineTest(Catalog()) {
    catalog_.add(kafka_kit()).add(services_kit()).set_environment_drafter(init::draft_scenario);
  }

  std::string output_of(const std::string& step) {
    const auto words = config::command_words(step.substr(2));
    if (words.front() == "cat") return testing::content_of(words.back());
    if (words.front() == "sh") {
      EXPECT_EQ(std::system(words.back().c_str()), 0) << step;
      return {};
    }
    if (words.front() != "load") {
      const auto answer = ask(words);
      EXPECT_EQ(answer.code, step[1] - '0') << step << "\n" << answer.err << answer.out;
      return answer.err + answer.out;
    }
    Problems problems("");
    const auto scenario = load_scenario(words.back(), catalog_, {}, problems);
    EXPECT_TRUE(scenario) << problems.to_text();
    auto text = scenario ? scenario->toml() : "";
    for (const auto& notice : problems.notices()) text += to_string(notice) + "\n";
    return text;
  }
};

TEST_P(ProjectFiles, GiveTheExpectedOutput) {
  for (const auto& [name, text] : GetParam().files) write(name, text);
  ASSERT_GT(GetParam().steps.size(), 1U);

  std::string output;
  for (const auto& step : GetParam().steps) {
    if (step.starts_with('$')) {
      output = on_one_line(output_of(step));
    } else {
      EXPECT_EQ(output.find(step.substr(2)) == std::string::npos ? '!' : '+', step.front())
          << step << "\nin: " << output;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Config, ProjectFiles, ::testing::ValuesIn(cases_of("importers")),
                         ::testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Init, ProjectFiles, ::testing::ValuesIn(cases_of("app/init")),
                         ::testing::PrintToStringParamName());

}  // namespace

}  // namespace logquake::scenario
