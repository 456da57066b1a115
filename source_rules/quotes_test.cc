// What pages quote is what the files say.
#include "source_rules/quotes.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace logquake::source_rules {
namespace {

std::optional<std::string> say_hello(const std::string& path) {
  if (path != "hello.cc") return std::nullopt;
  return "int before;\nint main() {\n  return 0;\n}\n";
}

Problems problems_of(const std::string& page) {
  return check_quotes({"docs/page.md", page}, say_hello);
}

TEST(Quotes, PassWhenTheFileSaysSo) {
  EXPECT_TRUE(
      problems_of("Look:\n```cpp file=hello.cc\nint main() {\n  return 0;\n}\n```\n").empty());
  EXPECT_TRUE(problems_of("Unmarked blocks may say anything:\n```cpp\nint x;\n```\n").empty());
}

TEST(Quotes, FailWhenTheFileSaysOtherwise) {
  const auto problems =
      problems_of("a\nb\n```cpp file=hello.cc\nint main() {\n  return 1;\n}\n```\n");

  ASSERT_EQ(problems.size(), 1U);
  EXPECT_EQ(to_string(problems[0]), "docs/page.md:3: quotes what hello.cc does not say");
}

TEST(Quotes, FailWhenThereIsNoSuchFileOrNoEnd) {
  EXPECT_EQ(problems_of("\n```cpp file=gone.cc\nint x;\n```\n").size(), 1U);
  EXPECT_EQ(problems_of("\n```cpp file=hello.cc\nint main() {\n").size(), 1U);
}

TEST(Mentions, PassWhenTheSourcesHaveThem) {
  const Sources files{{"sim/log.h", "class Log final {\n  int size() const;\n  void cut(int);\n};"},
                      {"sim/log.cc", "int Log::size() const { return 0; }"}};

  EXPECT_TRUE(check_mentions({"docs/a.md",
                              "`Log::size`, `Log::cut`, `sim/log.h`, `std::map`,\n"
                              "`source_rules/`, `a b.h` and ``` `"},
                             files)
                  .empty());
  const auto problems =
      check_mentions({"docs/a.md", "\n`Log::grow`\n`sim/gone.h` `Tree::size`"}, files);
  ASSERT_EQ(problems.size(), 3U);
  EXPECT_EQ(to_string(problems[0]), "docs/a.md:2: names Log::grow, which is not there");
  EXPECT_EQ(problems[2].line, 3);
}

TEST(Links, NeedTheirFileAndHeading) {
  const SourceFile page{
      "docs/a.md",
      "## Use `--set`, twice\n"
      "[a](../hello.cc) [b](#use---set-twice) [c](https://example.org) `[](int)`\n"
      "```\n# comment\n[](int)\n```\n"
      "[d](hello.cc) [e](#comment) [f](../hello.cc#main)\n"};

  const auto problems = check_links(page, say_hello);

  ASSERT_EQ(problems.size(), 3U);
  EXPECT_EQ(to_string(problems[0]), "docs/a.md:7: has a dead link to hello.cc");
}

std::optional<std::string> read_project_file(const std::string& path) {
  if (std::filesystem::is_directory(std::filesystem::path(LOGQUAKE_SOURCE_DIR) / path)) return "";
  std::ifstream in(std::filesystem::path(LOGQUAKE_SOURCE_DIR) / path, std::ios::binary);
  if (!in) return std::nullopt;
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

Sources project_pages() {
  const std::filesystem::path root = LOGQUAKE_SOURCE_DIR;
  Sources pages;
  for (const auto* path : {"README.md", "README.ko.md", "CHANGELOG.md", "CONTRIBUTING.md",
                           "benchmarks/public-services/README.md", "reports/page/README.md",
                           "reports/page/data-format.md"})
    pages.push_back({path, read_project_file(path).value()});
  for (const auto& entry : std::filesystem::directory_iterator(root)) {
    const auto path = entry.path().filename().string() + "/README.md";
    if (const auto text = read_project_file(path)) pages.push_back({path, *text});
  }
  for (const std::string folder : {"docs", "examples", "conformance"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root / folder)) {
      const auto path = entry.path().lexically_relative(root).string();
      if (path.ends_with(folder == "docs" ? ".md" : "/README.md") &&
          path.find("/node_modules/") == path.npos)
        pages.push_back({path, read_project_file(path).value()});
    }
  }
  return pages;
}

TEST(ProjectPages, QuoteFilesAsTheyAre) {
  ASSERT_NE(read_project_file("docs/writing-a-model.md").value().find(" file="), std::string::npos);

  for (const auto& page : project_pages()) {
    for (const auto& problem : check_quotes(page, read_project_file))
      ADD_FAILURE() << to_string(problem);
  }
}

TEST(ProjectPages, HaveNoDeadLinks) {
  for (const auto& page : project_pages()) {
    for (const auto& problem : check_links(page, read_project_file))
      ADD_FAILURE() << to_string(problem);
  }
}

TEST(ProjectPages, NameWhatIsThere) {
  const auto files = load_sources(LOGQUAKE_SOURCE_DIR);
  for (const std::string path :
       {"CONTRIBUTING.md", "docs/architecture.md", "docs/writing-a-model.md", "scenarios/README.md",
        "app/README.md", "commands/README.md", "harness/README.md", "importers/README.md",
        "loader/README.md", "models/README.md", "reports/README.md", "sim/README.md",
        "source_rules/README.md"}) {
    const auto page = read_project_file(path);
    ASSERT_TRUE(page.has_value()) << path;

    for (const auto& problem : check_mentions({path, *page}, files))
      ADD_FAILURE() << to_string(problem);
  }
}

TEST(ProjectPages, AreAllLinkedFromTheIndexThatAShortReadmeNames) {
  const auto readme = read_project_file("README.md").value();

  EXPECT_LE(readme.size(), 7000U);
  EXPECT_LE(read_project_file("README.ko.md").value().size(), 7000U);
  EXPECT_NE(readme.find("](docs/index.md)"), std::string::npos);
  const auto index = read_project_file("docs/index.md").value();
  for (const auto& page : project_pages()) {
    const std::filesystem::path path(page.path);
    if (path.parent_path() != "docs" || path.filename() == "index.md") continue;
    EXPECT_NE(index.find("](" + path.filename().string() + ")"), std::string::npos) << page.path;
  }
}

}  // namespace
}  // namespace logquake::source_rules
