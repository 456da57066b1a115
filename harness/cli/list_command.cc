// list and schema: what there is.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <set>

#include "harness/campaign/exam_report.h"
#include "harness/campaign/hunt_schema.h"
#include "harness/cli/commands.h"
#include "harness/cli/item_list.h"
#include "harness/cli/run_schemas.h"
#include "harness/document/suggestion.h"
#include "harness/scenario/common_checkers.h"
#include "harness/scenario/grants.h"
#include "reports/machine/schema.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/fault.h"

namespace logquake::scenario {
namespace {

const std::vector<std::string> kinds{"scenarios", "defects",  "probes", "kits",       "keys",
                                     "workloads", "checkers", "faults", "strategies", "yields",
                                     "buggify",   "actions",  "roles",  "bars",       "excuses"};

/// One line a fault: its fields as TOML would have them.
std::string fields_of(const sim::Fault& fault) {
  return std::visit([](const auto& named) { return to_line(DescribedView(named)); }, fault);
}

std::vector<Item> scenarios_of(const Catalog& catalog) {
  std::vector<Item> items;
  for (const auto& scenario : catalog.library())
    items.push_back({scenario.name, scenario.about, scenario.path});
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

/// The bars of kits that have no catalogue of excuses.
void add_own_bars(const Catalog& catalog, std::vector<Item>& items) {
  for (const auto& kit : catalog.kits()) {
    if (!kit->excuses().empty()) continue;
    for (const auto& bar : kit->bars())
      items.push_back(
          {bar.name, format("{}: {}", bar.about, joined(bar.clauses)), std::string(kit->name())});
  }
}

std::vector<Item> items_of(const std::string& what, const Catalog& catalog) {
  std::vector<Item> items;
  if (what == "scenarios") return scenarios_of(catalog);
  if (what == "defects") {
    for (const auto& [defect, kit] : catalog.defects()) {
      items.push_back(
          {std::string(defect.name),
           format("{}; breaks {}; needs: {}", defect.about, defect.breaks, defect.needs),
           std::string(defect.source)});
    }
  } else if (what == "probes") {
    for (const auto& probe : catalog.probes())
      items.push_back({std::string(probe.name), std::string(probe.about), "",
                       std::string(name_of(probe.kind))});
  } else if (what == "bars") {
    for (const auto& bar : bars_of(all_excuses(catalog)))
      items.push_back({bar.name, format("{}: {}", bar.about, joined(bar.clauses)), ""});
    add_own_bars(catalog, items);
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
    items = {{"crashed", "the node that has been down longest", "logquake"},
             {"teller", "the node that stated the fact that the step has waited for", "logquake"},
             {"any GROUP", "a keyed choice among the nodes of the group that are up", "logquake"},
             {"all GROUP", "every node of the group", "logquake"},
             {"*", "every node", "logquake"}};
    for (const auto& kit : catalog.kits()) {
      for (const auto& role : kit->roles())
        items.push_back({role.name, role.about, std::string(kit->name())});
    }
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
              "each wake-up is held back with chance 1/8; random:20ms says by how much at most",
              "logquake"},
             {"pct", "tasks have priorities that change a few times a run; pct:3:20ms: three times",
              "Burckhardt 2010"}};
  } else if (what == "keys") {
    for (const auto& key : common_keys()) items.push_back({key.name, key.about, "logquake"});
    for (const auto& kit : catalog.kits()) {
      for (const auto& key : kit->keys())
        items.push_back({key.name, key.about, std::string(kit->name())});
    }
  } else {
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

/// The keys of one table, workload or checker; nothing where none has that name.
std::optional<std::vector<Item>> keys_of(const std::string& what, const std::string& name,
                                         const Catalog& catalog, std::vector<std::string>& known) {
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
      known.push_back(choice.name);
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

/// `list workloads produce`.
int list_keys(const std::string& what, const std::string& name, const Settings& settings,
              const Catalog& catalog) {
  std::vector<std::string> known;
  const auto keys = keys_of(what, name, catalog, known);
  if (!keys) {
    return bad_input(
        format("list {}: nothing is called \"{}\"{}", what, name, suggestion(name, known)));
  }
  print_items(*keys, settings.format);
  return 0;
}

}  // namespace

int list_command(const Settings& settings, const Catalog& catalog) {
  const auto& words = settings.subjects;
  const auto what = words.empty() ? std::string("scenarios") : words.front();
  if (std::find(kinds.begin(), kinds.end(), what) == kinds.end()) {
    return bad_input(format("list: nothing is called \"{}\"{}", what, suggestion(what, kinds)));
  }
  if (words.size() > 1) {
    const bool has_keys = what == "keys" || what == "workloads" || what == "checkers";
    if (has_keys && words.size() == 2) return list_keys(what, words.back(), settings, catalog);
    return bad_input(format(
        "list: expected one name after keys, workloads or checkers, found \"{}\"", words.back()));
  }
  auto items = items_of(what, catalog);
  const bool is_library = what == "scenarios" && settings.format != "json";
  if (is_library) {
    for (auto& item : items) item.source.clear();  // the folders are told once
  }
  print_items(items, settings.format);
  if (is_library) {
    const std::set<std::string> folders(catalog.library_folders().begin(),
                                        catalog.library_folders().end());
    for (const auto& folder : folders) print(format("\nThe files: {}\n", folder));
  }
  return 0;
}

int schema_command(const Settings& settings, const Catalog&) {
  std::vector<std::string> names{"exam", "hunt", "hunt-log"};
  for (const auto name : report::schema_names()) names.emplace_back(name);
  for (auto& name : run_schema_names()) names.push_back(std::move(name));
  if (settings.subject.empty()) {
    for (const auto& name : names) print(name + "\n");
    return 0;
  }
  auto text = settings.subject == "exam" ? exam_schema() : hunt_schema(settings.subject);
  if (text.empty()) text = report::schema_text(settings.subject);
  if (text.empty()) text = run_schema(settings.subject);
  if (text.empty()) {
    return bad_input(format("schema: nothing is called \"{}\"{}", settings.subject,
                            suggestion(settings.subject, names)));
  }
  print(text);
  return 0;
}

}  // namespace logquake::scenario
