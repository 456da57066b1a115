// explain: what a clause says, what watches it, which defect breaks it and what may excuse it.
#include <algorithm>
#include <cctype>
#include <iterator>
#include <nlohmann/json.hpp>
#include <utility>

#include "commands/cli/clauses.h"
#include "commands/cli/commands.h"
#include "commands/cli/item_list.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/rule_book.h"
#include "harness/inspect/short_words.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

bool names_clause(std::string_view list, const std::string& clause) {
  const auto clauses = clauses_in(list);
  return std::find(clauses.begin(), clauses.end(), clause) != clauses.end();
}

struct Explanation {
  std::string clause;
  std::string summary;               // one sentence; of clauses that reports name
  std::vector<RuleBookEntry> rules;  // in full
  std::vector<std::string> checkers;
  std::vector<std::string> defects;
  std::vector<std::string> bars;

  bool is_empty() const { return summary.empty() && rules.empty(); }
};

Explanation explanation_of(const std::string& clause, const Catalog& catalog) {
  Explanation made{.clause = clause};
  for (const auto& known : clauses()) {
    if (known.name == clause) made.summary = known.text;
  }
  if (made.summary.empty()) made.summary = watched_promise(clause, catalog);
  if (const auto folder = rule_book_folder(catalog.library_folders()))
    made.rules = look_up(*folder, {clause});
  // The glossary is in the same folder, but its terms are not rules.
  std::erase_if(made.rules, [](const RuleBookEntry& rule) { return rule.page == "glossary.md"; });
  for (const auto& kit : catalog.kits()) {
    for (const auto& checker : kit->checkers()) {
      if (names_clause(checker.about, clause) && !contains(made.checkers, checker.name))
        made.checkers.push_back(checker.name);
    }
    for (const auto& bar : kit->bars()) {
      const auto is_named =
          std::find(bar.clauses.begin(), bar.clauses.end(), clause) != bar.clauses.end();
      const auto is_new =
          std::find(made.bars.begin(), made.bars.end(), bar.name) == made.bars.end();
      if (is_named && is_new) made.bars.push_back(bar.name);
    }
  }
  for (const auto& [defect, kit] : catalog.defects()) {
    if (names_clause(defect.breaks, clause)) made.defects.emplace_back(defect.name);
  }
  return made;
}

/// "  Watched by  replicas-agree", nothing for no names.
std::string named(std::string_view title, const std::vector<std::string>& names) {
  if (names.empty()) return {};
  return format("  {}{}\n", report::padded(title, 13),
                report::wrapped(joined(names), 95, std::string(15, ' ')));
}

std::string as_text(const Explanation& explanation) {
  auto text = explanation.clause;
  if (!explanation.summary.empty())
    text += "  " + report::wrapped(explanation.summary, 98, "          ");
  text += "\n";
  for (const auto& rule : explanation.rules) {
    text += format("\n  docs/spec/{}, {}\n", rule.page, rule.section);
    const auto name = rule.clause == explanation.clause ? std::string() : rule.clause + " ";
    text += format("    {}\n", report::wrapped(report::readable(name + rule.text), 106, "    "));
    if (const auto words = short_words_in(rule); !words.empty())
      text += format("    ({})\n", report::wrapped(words, 104, "    "));
  }
  std::vector<std::string> bars;  // as a scenario has them
  for (const auto& bar : explanation.bars) bars.push_back(format("forbid = \"{}\"", bar));
  const auto names = named("Checked by", explanation.checkers) +
                     named("Violated by", explanation.defects) + named("Forbidden by", bars);
  return text + (names.empty() ? "" : "\n") + names;
}

std::string as_json(const Explanation& explanation) {
  nlohmann::ordered_json json{{"clause", explanation.clause}, {"about", explanation.summary}};
  json["rules"] = nlohmann::ordered_json::array();
  for (const auto& rule : explanation.rules) {
    json["rules"].push_back({{"clause", rule.clause},
                             {"page", rule.page},
                             {"section", rule.section},
                             {"text", rule.text}});
  }
  json["checkers"] = explanation.checkers;
  json["defects"] = explanation.defects;
  json["bars"] = explanation.bars;
  return printed_json(json, 2) + "\n";
}

std::vector<Item> items_with(std::string_view word, const std::vector<Item>& items) {
  const auto is_same = [](char left, char right) {
    return std::tolower(static_cast<unsigned char>(left)) ==
           std::tolower(static_cast<unsigned char>(right));
  };
  std::vector<Item> found;
  std::copy_if(items.begin(), items.end(), std::back_inserter(found), [&](const Item& item) {
    return std::search(item.about.begin(), item.about.end(), word.begin(), word.end(), is_same) !=
           item.about.end();
  });
  return found;
}

}  // namespace

int explain_command(const Settings& settings, const Catalog& catalog) {
  std::vector<Item> items;
  std::vector<std::string> known;
  for (const auto& clause : clauses()) {
    known.emplace_back(clause.name);
    items.push_back({std::string(clause.name), std::string(clause.text), ""});
  }
  if (settings.subject.empty()) {
    print_items(items, settings.format);
    return 0;
  }
  const auto explanation = explanation_of(settings.subject, catalog);
  if (explanation.is_empty()) {
    auto found = items_with(settings.subject, items);
    const auto folder = rule_book_folder(catalog.library_folders());
    if (const auto meaning = folder ? meaning_of(*folder, settings.subject) : ""; !meaning.empty())
      found.insert(found.begin(), {settings.subject, meaning, ""});
    if (!found.empty()) {
      print_items(found, settings.format);
      return 0;
    }
    return bad_input(format("explain: unknown rule \"{}\"{}", settings.subject,
                            suggestion(settings.subject, known)));
  }
  print(settings.format == "json" ? as_json(explanation) : as_text(explanation));
  return 0;
}

}  // namespace logquake::scenario
