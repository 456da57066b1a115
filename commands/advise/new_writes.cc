#include "commands/advise/new_writes.h"

#include <algorithm>

#include "commands/advise/evidence.h"
#include "commands/advise/harder_scenarios.h"
#include "commands/advise/symptoms.h"
#include "harness/run/concrete.h"
#include "harness/scenario/first_start.h"

namespace logquake::scenario::advice {
namespace {

std::int64_t missing_in(const FlowCounts& flow) { return flow.lost + flow.stale + flow.pending; }

}  // namespace

bool keeps_new_writes_arriving(Experiments& experiments, const Scenario& scenario,
                               const std::vector<SettingChange>& changes) {
  const auto draft = scenario.catalog->write_drafter();
  auto workloads = draft == nullptr ? std::vector<Value>() : draft(scenario);
  if (workloads.empty()) return true;
  auto document = scenario.document;
  remove_random_faults(document);
  document.remove("fault");
  document.remove("steps");
  document.set("length", Value::of_text("20s"));
  document.set(std::string(first_start_key), Value::of_boolean(false));
  // Appended, because a change may name a workload by its index.
  if (document.find("workload") == nullptr) document.set("workload", Value::of_list({}));
  std::ranges::move(workloads, std::back_inserter(document.find("workload")->elements()));

  const auto unchanged = variant_of(scenario, document, {});
  if (!unchanged) return true;  // the scenario has no room for further clients
  Sets sets;
  for (const auto& change : changes) sets.push_back(change.set);
  const auto changed = variant_of(scenario, std::move(document), sets);
  if (!changed) return false;
  const auto before = experiments.run_one(*unchanged, 1);
  const auto after = experiments.run_one(*changed, 1);
  if (before.empty() || after.empty()) return false;
  return std::ranges::all_of(before.front()->run.flows, [&after](const FlowCounts& old) {
    const auto& flows = after.front()->run.flows;
    const auto same = std::ranges::find_if(flows, [&old](const FlowCounts& each) {
      return each.from == old.from && each.to == old.to;
    });
    // What did not all arrive before proves nothing.
    if (old.delivered == 0 || missing_in(old) > 0) return true;
    return same != flows.end() && missing_in(*same) == 0 && 2 * same->delivered > old.delivered &&
           (old.removed > 0 || same->removed == 0);
  });
}

}  // namespace logquake::scenario::advice
