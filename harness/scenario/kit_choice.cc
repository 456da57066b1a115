#include "harness/scenario/kit_choice.h"

#include <algorithm>

#include "harness/document/suggestion.h"
#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "harness/scenario/scenario.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// Without a kit nobody can tell which keys are right, but which are nobody's.
void report_unknown_keys(TableReader& root, std::vector<std::string> all_keys) {
  const auto kit_keys = all_keys;
  const auto common = common_keys();
  for (const auto& key : common) all_keys.push_back(key.name);
  bool reported = false;
  for (const auto& entry : root.table_value().entries()) {
    const auto is_it = [&entry](const Choice& key) { return key.name == entry.key; };
    if (std::any_of(common.begin(), common.end(), is_it)) continue;
    root.problems().add(entry.place,
                        format("{}: unknown key{}", entry.key, suggestion(entry.key, all_keys, 0)));
    reported = true;
  }
  if (!reported) {
    root.problems().add({1, 1}, format("nothing to simulate: expected one of the tables {}",
                                       quoted_list(kit_keys)));
  }
}

bool has_checker(const Kit& kit, const std::string& name) {
  return std::ranges::count(kit.checkers(), name, &Choice::name) > 0;
}

// A checker, like a table, can be the only thing that a scenario needs of the extending kit.
const Kit* with_checkers(const Kit* chosen, const TableReader& root, const Catalog& catalog) {
  const auto* expected = root.table_value().find("expect");
  const auto wider = std::ranges::find(catalog.kits(), chosen->name(), &Kit::extends);
  if (expected == nullptr || wider == catalog.kits().end()) return chosen;
  for (const auto& table : expected->elements()) {
    const auto* name = table.find("checker");
    if (name != nullptr && has_checker(**wider, name->text()) &&
        !has_checker(*chosen, name->text()))
      return wider->get();
  }
  return chosen;
}

// Real servers are programs, which belong to the kit that extends the servers' own.
const Kit* with_runtime(const Kit* chosen, const TableReader& root, const Catalog& catalog) {
  const auto& document = root.table_value();
  if (chosen == nullptr ||
      (runtime_of(document, "cluster") == nullptr && runtime_of(document, "connect") == nullptr &&
       !has_real_databases(document)))
    return chosen;
  const auto wider = std::ranges::find(catalog.kits(), chosen->name(), &Kit::extends);
  return wider == catalog.kits().end() ? chosen : wider->get();
}

}  // namespace

const Kit* choose_kit(TableReader& root, const Catalog& catalog) {
  std::vector<std::string> kit_names;
  std::vector<std::string> all_keys;
  for (const auto& kit : catalog.kits()) {
    kit_names.emplace_back(kit->name());
    for (const auto& key : kit->keys()) all_keys.push_back(key.name);
  }
  if (root.has("kit"))
    return with_runtime(catalog.find_kit(root.choice("kit", kit_names, "")), root, catalog);
  const Kit* chosen = nullptr;
  std::string chosen_by;
  for (const auto& kit : catalog.kits()) {
    for (const auto& key : kit->keys()) {
      if (!root.has(key.name) || chosen == kit.get()) continue;
      if (chosen != nullptr && chosen->extends() == kit->name()) continue;
      if (chosen != nullptr && kit->extends() != chosen->name()) {
        root.fail(key.name,
                  format("belongs to the plugin \"{}\", but \"{}\" belongs to the plugin \"{}\"",
                         kit->name(), chosen_by, chosen->name()));
        return nullptr;
      }
      chosen = kit.get();
      chosen_by = key.name;
    }
  }
  if (chosen != nullptr) return with_runtime(with_checkers(chosen, root, catalog), root, catalog);
  if (catalog.kits().size() == 1) return catalog.kits().front().get();
  report_unknown_keys(root, all_keys);
  return nullptr;
}

}  // namespace logquake::scenario
