#include "harness/scenario/kit_choice.h"

#include <algorithm>

#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "harness/scenario/scenario.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"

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
                        Phrase("{}: unknown key{}", entry.key, suggested(entry.key, all_keys, 0)));
    reported = true;
  }
  if (!reported) {
    root.problems().add({1, 1}, Phrase("nothing to simulate: expected one of the tables {}",
                                       quoted_list(kit_keys)));
  }
}

// A checker or a workload, like a table, can be the only thing that a scenario needs of the extending kit.
const Kit* with_parts(const Kit* chosen, const TableReader& root, const Catalog& catalog) {
  const auto wider = std::ranges::find(catalog.kits(), chosen->name(), &Kit::extends);
  if (wider == catalog.kits().end()) return chosen;
  const auto needs_wider = [&](const char* tables, const char* key,
                               std::vector<Choice> (Kit::*list)() const) {
    const auto* written = root.table_value().find(tables);
    if (written == nullptr) return false;
    const auto own = (chosen->*list)();
    return std::ranges::any_of(written->elements(), [&](const Value& table) {
      const auto* name = table.find(key);
      return name != nullptr && std::ranges::count(own, name->text(), &Choice::name) == 0 &&
             std::ranges::count((wider->get()->*list)(), name->text(), &Choice::name) > 0;
    });
  };
  return needs_wider("expect", "checker", &Kit::checkers) ||
                 needs_wider("workload", "type", &Kit::workloads)
             ? wider->get()
             : chosen;
}

// Real servers are programs, which belong to the kit that extends the servers' own.
const Kit* with_runtime(const Kit* chosen, const TableReader& root, const Catalog& catalog) {
  const auto& document = root.table_value();
  if (chosen == nullptr ||
      (runtime_of(document, "cluster") == nullptr && runtime_of(document, "connect") == nullptr &&
       !has_real_clients(document) && !has_real_databases(document)))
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
                  Phrase("belongs to the plugin \"{}\", but \"{}\" belongs to the plugin \"{}\"",
                         kit->name(), chosen_by, chosen->name()));
        return nullptr;
      }
      chosen = kit.get();
      chosen_by = key.name;
    }
  }
  if (chosen != nullptr) return with_runtime(with_parts(chosen, root, catalog), root, catalog);
  if (catalog.kits().size() == 1) return catalog.kits().front().get();
  report_unknown_keys(root, all_keys);
  return nullptr;
}

}  // namespace logquake::scenario
