#include "harness/inspect/cited_clauses.h"

#include <algorithm>
#include <set>

#include "harness/inspect/rule_book.h"
#include "harness/inspect/short_words.h"
#include "harness/scenario/catalog.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::vector<std::string> names_in(const report::RunReport& report) {
  std::set<std::string> names;
  for (const auto& violation : report.violations) names.insert(violation.clause);
  for (const auto& anomaly : report.anomalies) names.insert(anomaly.clause);
  for (const auto& promise : report.promises) names.insert(promise.clause);
  names.erase("");
  return {names.begin(), names.end()};
}

void add(const RuleBookEntry& rule, report::ClauseText& clause) {
  if (!clause.text.empty()) clause.text += "\n";
  clause.text += rule.clause == clause.name ? rule.text : format("{} {}", rule.clause, rule.text);
  if (const auto words = short_words_in(rule); !words.empty())
    clause.text += format("\n({})", words);
  clause.source = format("docs/spec/{}, {}", rule.page, rule.section);
}

}  // namespace

std::string watched_promise(std::string_view clause, const Catalog& catalog) {
  for (const auto& kit : catalog.kits()) {
    for (const auto& checker : kit->checkers()) {
      const auto colon = checker.about.find(": ");
      if (colon == std::string::npos) continue;
      const auto watched = clauses_in(checker.about);
      if (std::find(watched.begin(), watched.end(), clause) != watched.end())
        return checker.about.substr(colon + 2);
    }
  }
  return {};
}

report::ClauseTexts cited_clauses(const report::RunReport& report, const Catalog* catalog) {
  report::ClauseTexts clauses;
  if (catalog == nullptr) return clauses;
  const auto names = names_in(report);
  const auto folder = rule_book_folder(catalog->library_folders());
  const auto rules = folder ? look_up(*folder, names) : std::vector<RuleBookEntry>();
  for (const auto& name : names) {
    report::ClauseText clause;
    clause.name = name;
    clause.command = format("{} explain {}", catalog->program(), name);
    if (folder) clause.sentence = sentence_of(*folder, name);
    if (clause.sentence.empty()) clause.sentence = watched_promise(name, *catalog);
    for (const auto& rule : rules) {
      if (rule.asked == name) add(rule, clause);
    }
    if (!clause.sentence.empty() || !clause.text.empty()) clauses.push_back(std::move(clause));
  }
  return clauses;
}

}  // namespace logquake::scenario
