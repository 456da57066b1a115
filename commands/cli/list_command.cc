// list and schema: what there is.
#include "commands/cli/list_command.h"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <optional>
#include <set>

#include "commands/cli/command_table.h"
#include "commands/cli/commands.h"
#include "commands/cli/run_schemas.h"
#include "commands/cli/scenario_systems.h"
#include "harness/hunt/exam_report.h"
#include "harness/hunt/hunt_schema.h"
#include "harness/scenario/common_checkers.h"
#include "harness/scenario/fact_kinds.h"
#include "harness/scenario/grants.h"
#include "reports/machine/schema.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"
#include "sim/fault.h"

namespace logquake::scenario {
namespace {

/// One line a fault: its fields as TOML would have them.
std::string fields_of(const sim::Fault& fault) {
  return std::visit([](const auto& named) { return to_line(DescribedView(named)); }, fault);
}

std::vector<Item> scenarios_of(const Catalog& catalog) {
  std::vector<Item> items;
  for (const auto& scenario : catalog.library())
    items.push_back({.name = scenario.name,
                     .about = scenario.about,
                     .source = scenario.path,
                     .system = system_of(scenario, catalog)});
  return items;
}

/// Each excuse once, although kits share some.
std::vector<const Excuse*> all_excuses(const Catalog& catalog) {
  std::vector<const Excuse*> all;
  for (const auto& kit : catalog.kits()) {
    for (const Excuse* excuse : kit->excuses()) {
      if (!contains(all, excuse)) all.push_back(excuse);
    }
  }
  return all;
}

Item item_of(const Excuse& excuse) {
  std::vector<std::string> harms;
  for (const auto harm : every(Harm{})) {
    if (excuse.harms.contains(harm)) harms.emplace_back(name_of(harm));
  }
  return {std::string(excuse.name),
          format("{}; {}. Allowed by: {}. When: {}. Covers: {}.", joined(harms),
                 excuse.clause.substr(0, excuse.clause.find(' ')), excuse.allowed_by, excuse.when,
                 excuse.covers),
          ""};
}

/// Each anomaly class once, with the rules of all plugins, including those that list no excuses.
std::vector<Item> bar_items(const Catalog& catalog) {
  auto bars = bars_of(all_excuses(catalog));
  std::vector<std::string> sources(bars.size());
  for (const auto& kit : catalog.kits()) {
    if (!kit->excuses().empty()) continue;
    for (const auto& bar : kit->bars()) {
      const auto same = std::ranges::find(bars, bar.name, &Bar::name);
      if (same == bars.end()) {
        bars.push_back(bar);
        sources.emplace_back(kit->name());
        continue;
      }
      for (const auto& clause : bar.clauses) {
        if (!contains(same->clauses, clause)) same->clauses.push_back(clause);
      }
    }
  }
  std::vector<Item> items;
  for (std::size_t at = 0; at < bars.size(); ++at)
    items.push_back(
        {bars[at].name, format("{}: {}", bars[at].about, joined(bars[at].clauses)), sources[at]});
  return items;
}

}  // namespace

std::vector<Item> event_items(const Catalog& catalog) {
  std::map<std::string, std::vector<std::string>> all;
  for (const auto& kit : catalog.kits()) all.merge(kit->fact_fields());
  for (const auto& kit : catalog.kits()) {
    for (const auto& kind : fact_kinds_of(*kit)) all.try_emplace(kind);
  }
  std::vector<Item> items;
  for (const auto& [kind, fields] : all)
    items.push_back({kind, fields.empty() ? "" : format("fields: {}", joined(fields)), "logquake"});
  return items;
}

std::vector<Item> listed_items(const std::string& what, const Catalog& catalog) {
  std::vector<Item> items;
  if (what == "scenarios") return scenarios_of(catalog);
  if (what == "defects") {
    for (const auto& [defect, kit] : catalog.defects()) {
      items.push_back(
          {std::string(defect.name),
           format("{}; violates {}; needs: {}", defect.about, defect.breaks, defect.needs),
           std::string(defect.source)});
    }
  } else if (what == "probes") {
    for (const auto& probe : catalog.probes())
      items.push_back({std::string(probe.name), std::string(probe.about), "",
                       std::string(name_of(probe.kind))});
  } else if (what == "bars") {
    items = bar_items(catalog);
  } else if (what == "excuses") {
    for (const Excuse* excuse : all_excuses(catalog)) items.push_back(item_of(*excuse));
  } else if (what == "yields") {
    for (const auto& kit : catalog.kits()) {
      for (const auto& site : kit->yield_sites())
        items.push_back({std::string(site.name), "", std::string(kit->name())});
    }
  } else if (what == "buggify") {
    for (const auto& site : catalog.buggify_sites()) {
      items.push_back({std::string(site.name),
                       format("{}; active in {} of runs, then fires at {} of hits", site.about,
                              to_string(site.active), to_string(site.fires)),
                       ""});
    }
  } else if (what == "roles") {
    items = {
        {"crashed", "the node that has been down longest", "logquake"},
        {"teller", "the node that emitted the trace event that triggered the step", "logquake"},
        {"any GROUP", "a running node of the group, picked at random from the seed", "logquake"},
        {"all GROUP", "every node of the group or zone", "logquake"},
        {"*", "every node", "logquake"}};
    for (const auto& kit : catalog.kits()) {
      for (const auto& role : kit->roles())
        items.push_back({role.name, role.about, std::string(kit->name())});
    }
  } else if (what == "events") {
    items = event_items(catalog);
  } else if (what == "actions") {
    for (const auto& kit : catalog.kits()) {
      for (const auto& action : kit->actions())
        items.push_back({action.name, action.about, std::string(kit->name())});
    }
  } else if (what == "faults") {
    for (const auto key : sim::fault_keys()) {
      items.push_back(
          {std::string(key), format("fields: {}", fields_of(*sim::fault_named(key))), "logquake"});
    }
  } else if (what == "strategies") {
    items = {{"fifo", "tasks run when they are ready", "logquake"},
             {"random",
              "each wake-up is delayed with probability 1/8; random:20ms sets the maximum delay",
              "logquake"},
             {"pct",
              "tasks have priorities that change a few times per run; three times with pct:3:20ms",
              "Burckhardt 2010"}};
  } else if (what == "keys") {
    for (const auto& key : common_keys()) items.push_back({key.name, key.about, "logquake"});
    for (const auto& kit : catalog.kits()) {
      for (const auto& key : kit->keys())
        items.push_back({key.name, key.about, std::string(kit->name())});
    }
  } else if (what == "kits" || what == "workloads" || what == "checkers") {
    for (const auto& kit : catalog.kits()) {
      if (what == "kits")
        items.push_back({std::string(kit->name()), std::string(kit->about()), ""});
      const auto choices = what == "workloads" ? kit->workloads() : kit->checkers();
      if (what == "kits") continue;
      for (const auto& choice : choices)
        items.push_back({choice.name, choice.about, std::string(kit->name())});
    }
    if (what == "checkers") {
      for (const auto& choice : common_checkers())
        items.push_back({choice.name, choice.about, "logquake"});
    }
  }
  return items;
}

namespace {

/// The keys of one table, workload or checker; nothing where none has that name.
std::optional<std::vector<Item>> keys_of(const std::string& what, const std::string& name,
                                         const Catalog& catalog) {
  if (what != "keys" && what != "workloads" && what != "checkers") return std::nullopt;
  std::vector<Item> items;
  bool is_found = false;
  std::vector<std::vector<Choice>> lists;
  for (const auto& kit : catalog.kits()) {
    lists.push_back(what == "keys"        ? kit->keys()
                    : what == "workloads" ? kit->workloads()
                                          : kit->checkers());
  }
  if (what == "checkers") lists.push_back(common_checkers());
  for (const auto& choices : lists) {
    for (const auto& choice : choices) {
      if (choice.name != name) continue;
      is_found = true;
      for (const auto& key : choice.keys)
        items.push_back({key.name, key.about, "", "", key.type, key.otherwise});
      if (choice.keys.empty()) items.push_back({choice.name, choice.about, ""});
    }
  }
  if (!is_found) return std::nullopt;
  return items;
}

std::string case_folded(std::string text) {
  for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

bool has_all_words(const Item& item, const std::vector<std::string>& words) {
  const auto text = case_folded(format("{}\n{}\n{}", item.name, item.about, item.system));
  return std::all_of(words.begin(), words.end(), [&text](const std::string& word) {
    return text.find(case_folded(word)) != std::string::npos;
  });
}

/// A plugin that extends another repeats its checkers, workloads and keys.
std::vector<Item> without_repeats(const std::vector<Item>& items) {
  std::vector<Item> distinct;
  for (const auto& item : items) {
    const auto same = std::find_if(distinct.begin(), distinct.end(), [&item](const Item& other) {
      return other.name == item.name && other.about == item.about &&
             other.otherwise == item.otherwise;
    });
    if (same == distinct.end()) {
      distinct.push_back(item);
    } else if (same->source != item.source) {
      same->source += ", " + item.source;
    }
  }
  return distinct;
}

void print_listed(const std::string& what, const std::vector<Item>& items, const Settings& settings,
                  const Catalog& catalog) {
  if (settings.format == "json") return print_items(items, settings.format);
  if (what != "scenarios") return print_items(without_repeats(items), settings.format);
  std::vector<Item> grouped;
  for (const auto& name : system_names(catalog)) {
    for (const auto& item : items) {
      // The folders are printed once, below.
      if (item.system == name) grouped.emplace_back(item).source.clear();
    }
  }
  print_items(grouped, settings.format);
  const std::set<std::string> folders(catalog.library_folders().begin(),
                                      catalog.library_folders().end());
  for (const auto& folder : folders) print(format("\nThe files: {}\n", folder));
}

}  // namespace

int list_command(const Settings& settings, const Catalog& catalog) {
  auto words = settings.subjects;
  std::string what = "scenarios";
  std::vector<std::string> known;  // what the first word may have been meant to be
  if (!words.empty()) {
    for (const auto& kind : list_kinds()) known.emplace_back(kind.term);
    const auto first = case_folded(words.front());
    const auto kind = nearest(first, known);
    if (kind == first) {
      what = first;
      words.erase(words.begin());
      known.clear();
    } else if (kind && edit_distance(first, *kind) == 1) {
      // `list fault` asks for the faults, not for the scenarios that mention one.
      return bad_input(
          format("list: unknown kind \"{0}\"; did you mean \"{1}\"? To search for it: `list "
                 "scenarios {0}`",
                 words.front(), *kind));
    }
  }
  if (const auto keys = words.size() == 1 ? keys_of(what, words.front(), catalog) : std::nullopt) {
    print_listed(what, *keys, settings, catalog);
    return 0;
  }
  auto items = listed_items(what, catalog);
  if (words.size() == 1) {
    for (const auto& item : items) known.push_back(item.name);
  }
  std::erase_if(items, [&words](const Item& item) { return !has_all_words(item, words); });
  if (items.empty() && !words.empty()) {
    return bad_input(format("list {}: no name or description contains \"{}\"{}", what,
                            joined(words, "\" and \""), suggestion(words.front(), known, 0)));
  }
  print_listed(what, items, settings, catalog);
  return 0;
}

std::vector<std::string> all_schema_names() {
  std::vector<std::string> names{"exam", "hunt", "hunt-log"};
  for (const auto name : report::schema_names()) names.emplace_back(name);
  for (auto& name : run_schema_names()) names.push_back(std::move(name));
  return names;
}

int schema_command(const Settings& settings, const Catalog&) {
  const auto names = all_schema_names();
  if (settings.subject.empty()) {
    for (const auto& name : names) print(name + "\n");
    return 0;
  }
  auto text = settings.subject == "exam" ? exam_schema() : hunt_schema(settings.subject);
  if (text.empty()) text = report::schema_text(settings.subject);
  if (text.empty()) text = run_schema(settings.subject);
  if (text.empty()) {
    return bad_input(format("schema: unknown schema \"{}\"{}", settings.subject,
                            suggestion(settings.subject, names)));
  }
  print(text);
  return 0;
}

}  // namespace logquake::scenario
