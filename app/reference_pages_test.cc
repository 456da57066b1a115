// The tables of the reference pages are generated from the program; LOGQUAKE_REWRITE=1 updates them.
// Each table is between the lines "<!-- NAME: begin -->" and "<!-- NAME: end -->".
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "commands/cli/command_line_testing.h"
#include "harness/scenario/common_checkers.h"
#include "harness/scenario/grants.h"
#include "harness/scenario/scenario.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/base/contains.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/fault.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario::reference_pages_test {
namespace {

std::vector<std::shared_ptr<const Kit>> documented_kits() {
  return {kafka_kit(), services_kit(), zookeeper_kit(), gossip_kit()};
}

/// Each name once: a kit repeats the entries of the kit that it extends.
std::vector<Choice> of_all_kits(std::vector<Choice> (Kit::*list)() const) {
  std::vector<Choice> choices;
  std::set<std::string> names;
  for (const auto& kit : documented_kits()) {
    for (const auto& choice : ((*kit).*list)()) {
      if (names.insert(choice.name).second) choices.push_back(choice);
    }
  }
  return choices;
}

std::string table_row(std::string_view name, const std::vector<std::string_view>& cells) {
  auto row = format("| `{}` |", name);
  for (const auto cell : cells) {
    row += ' ';
    for (const char letter : cell) row += letter == '|' ? "\\|" : std::string(1, letter);
    row += " |";
  }
  return row + "\n";
}

std::string overview_table(std::string_view title, const std::vector<Choice>& choices) {
  auto table = format("| {} | Description |\n|---|---|\n", title);
  for (const auto& choice : choices) table += table_row(choice.name, {choice.about});
  return table;
}

/// The overview, then a section for each entry that has keys.
std::string key_tables(std::string_view title, const std::vector<Choice>& choices) {
  auto text = overview_table(title, choices);
  for (const auto& choice : choices) {
    if (choice.keys.empty()) continue;
    text += format("\n### {} `{}`\n\n| Key | Type | Default | Description |\n|---|---|---|---|\n",
                   title, choice.name);
    for (const auto& key : choice.keys)
      text += table_row(key.name, {key.type, key.otherwise, key.about});
  }
  return text;
}

std::string excuse_table(const std::vector<const Excuse*>& entries) {
  std::string table =
      "| Name | Classes | Allowed by | When | Covers | Rule |\n|---|---|---|---|---|---|\n";
  for (const Excuse* entry : entries) {
    std::vector<std::string> harms;
    for (const auto harm : every(Harm{})) {
      if (entry->harms.contains(harm)) harms.emplace_back(name_of(harm));
    }
    table += table_row(entry->name, {joined(harms), entry->allowed_by, entry->when, entry->covers,
                                     entry->clause.substr(0, entry->clause.find(' '))});
  }
  return table;
}

void replace_between(std::string& page, const std::string& before, const std::string& after,
                     const std::string& text) {
  const auto found = page.find(before);
  ASSERT_NE(found, std::string::npos) << "the page lacks " << before;
  const auto begin = found + before.size();
  const auto end = page.find(after, begin);
  ASSERT_NE(end, std::string::npos) << "the page lacks " << after;
  page.replace(begin, end - begin, text);
}

std::string with_tables(const std::string& path, const std::map<std::string, std::string>& tables) {
  auto page = testing::content_of(path);
  for (const auto& [name, table] : tables) {
    replace_between(page, format("<!-- {}: begin -->\n", name), format("<!-- {}: end -->", name),
                    "\n" + table + "\n");
  }
  return page;
}

TEST(ReferencePages, ListEveryKeyAndWorkload) {
  const std::string keys = LOGQUAKE_SOURCE_DIR + "/docs/generated/scenario-keys.md";

  sim::testing::expect_golden(
      keys,
      with_tables(keys, {{"common", overview_table("Key", common_keys())},
                         {"tables", key_tables("Table", of_all_kits(&Kit::keys))},
                         {"workloads", key_tables("Workload", of_all_kits(&Kit::workloads))}}));
}

// The program knows a fault's fields; its effect, in the next column, is written by hand.
TEST(ReferencePages, ListEveryFaultRoleAndAction) {
  const std::string path = LOGQUAKE_SOURCE_DIR + "/docs/faults.md";
  auto page =
      with_tables(path, {{"roles", overview_table("Role", of_all_kits(&Kit::roles))},
                         {"actions", overview_table("Action", of_all_kits(&Kit::actions))}});
  for (const auto key : sim::fault_keys()) {
    const auto fields = std::visit([](const auto& fault) { return to_line(DescribedView(fault)); },
                                   *sim::fault_named(key));
    replace_between(page, format("\n| `{}` |", key), "|",
                    fields.empty() ? " " : format(" `{}` ", fields));
  }

  sim::testing::expect_golden(path, page);
}

TEST(ReferencePages, ListEveryCheckerAndAllowedAnomaly) {
  auto checkers = common_checkers();
  for (const auto& checker : of_all_kits(&Kit::checkers)) checkers.push_back(checker);
  std::vector<const Excuse*> entries;
  for (const auto& kit : documented_kits()) {
    for (const Excuse* entry : kit->excuses()) {
      if (!contains(entries, entry)) entries.push_back(entry);
    }
  }
  std::vector<Choice> classes;
  for (const auto& bar : bars_of(entries)) classes.push_back({bar.name, bar.about});

  const auto expect_table = [](const char* page, const char* name, const std::string& table) {
    const auto path = format("{}/docs/{}", LOGQUAKE_SOURCE_DIR, page);
    sim::testing::expect_golden(path, with_tables(path, {{name, table}}));
  };
  expect_table("invariants.md", "classes", overview_table("Class", classes));
  expect_table("generated/checkers.md", "checkers", key_tables("Checker", checkers));
  expect_table("generated/allowed-anomalies.md", "excuses", excuse_table(entries));
}

}  // namespace
}  // namespace logquake::scenario::reference_pages_test
