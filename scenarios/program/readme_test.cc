// What the READMEs show of the program's output is what it prints today.
#include <gtest/gtest.h>

#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include "harness/cli/command_line_testing.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/services_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"

namespace logquake::scenario {
namespace {

using Words = std::vector<std::string>;

Words words_of(const std::string& text) {
  std::istringstream in(text);
  return {std::istream_iterator<std::string>(in), {}};
}

/// With one blank between any two words: lines are broken anew on a page.
std::string on_one_line(const std::string& text) {
  std::string line;
  for (const auto& word : words_of(text)) line += (line.empty() ? "" : " ") + word;
  return line;
}

/// The indented block below a line such as "<!-- logquake run gossip --seed 1 -->".
struct Quotation {
  Words command;  // without the program's name
  std::vector<std::string>
      parts;  // between blank lines and lines of "…", which leave something out
};

std::vector<Quotation> quotations_in(const std::string& page) {
  const std::string begin = "<!-- logquake ";
  const std::string end = " -->";
  std::vector<Quotation> quotations;
  std::istringstream lines(page);
  bool is_inside = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(begin) && line.ends_with(end)) {
      const auto size = line.size() - begin.size() - end.size();
      quotations.push_back({words_of(line.substr(begin.size(), size)), {""}});
      is_inside = true;
      continue;
    }
    is_inside = is_inside && (line.empty() || line.starts_with("    "));
    if (!is_inside) continue;
    const auto text = on_one_line(line);
    auto& parts = quotations.back().parts;
    if (text.empty() || text == "…") {
      parts.emplace_back();
    } else {
      parts.back() += (parts.back().empty() ? "" : " ") + text;
    }
  }
  return quotations;
}

Catalog program_catalog() {
  Catalog catalog;
  catalog.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
  add_library_folders(catalog, LOGQUAKE_SOURCE_DIR "/scenarios/library");
  return catalog;
}

class Readme : public testing::CommandLineTest {
 protected:
  Readme() : CommandLineTest(program_catalog()) {}
};

TEST_F(Readme, QuotesWhatItsCommandsPrint) {
  for (const std::string page : {"README.md", "README.ko.md"}) {
    const auto quotations = quotations_in(testing::content_of(LOGQUAKE_SOURCE_DIR "/" + page));
    EXPECT_FALSE(quotations.empty()) << page;
    for (const auto& quotation : quotations) {
      const auto printed = on_one_line(ask(quotation.command).out);
      std::size_t at = 0;
      for (const auto& part : quotation.parts) {
        const auto found = printed.find(part, at);
        if (found == std::string::npos) {
          ADD_FAILURE() << page << " quotes what is not printed, or not there: " << part;
        } else {
          at = found + part.size();
        }
      }
    }
  }
}

}  // namespace
}  // namespace logquake::scenario
