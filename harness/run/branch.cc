#include "harness/run/branch.h"

#include <utility>

#include "harness/run/run_name.h"
#include "harness/scenario/fault_writer.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// A step as inline TOML without spaces, each of which would take three characters in a run name.
std::string compact_toml(const Value& value) {
  if (!value.is(Value::Kind::table)) return canonical_text(value);
  std::vector<std::string> fields;
  for (const auto& entry : value.entries())
    fields.push_back(format("{}={}", entry.key, compact_toml(entry.value)));
  return format("{{{}}}", joined(fields, ","));
}

}  // namespace

void append_steps(sim::FaultPlan& plan, const sim::FaultPlan& more) {
  if (more.steps.empty()) return;
  const int first = sim::next_number(plan);
  for (auto step : more.steps) {
    if (step.number) *step.number += first;
    if (auto* after = std::get_if<sim::AfterStep>(&step.when)) after->step += first;
    plan.steps.push_back(std::move(step));
  }
}

std::vector<std::string> branch_assignments(sim::FaultPlan earlier, const sim::FaultPlan& more) {
  const auto first = earlier.steps.size();
  append_steps(earlier, more);
  std::vector<std::string> assignments;
  for (auto at = first; at < earlier.steps.size(); ++at) {
    auto table = to_value(earlier.steps[at]);
    table.set("branch", Value::of_boolean(true));
    assignments.push_back("fault.+=" + compact_toml(table));
  }
  return assignments;
}

Result<Scenario> branch_of(const Scenario& scenario, const std::vector<std::string>& assignments) {
  Problems problems(scenario.asked_for);
  auto branch = read_scenario(scenario.document, scenario.asked_for, *scenario.catalog,
                              {.sets = assignments}, problems);
  if (!branch) return Error{ErrorCode::invalid_argument, problems.sorted().front().message};
  branch->sets.insert(branch->sets.begin(), scenario.sets.begin(), scenario.sets.end());
  branch->overridden_defects = scenario.overridden_defects;
  return std::move(*branch);
}

std::optional<Scenario> branch_named(const Scenario& scenario, const std::string& run_name) {
  const auto name = parse_run_name(run_name);
  if (!name || name->sets.size() <= scenario.sets.size() ||
      name->content_hash == scenario.content_hash())
    return std::nullopt;
  const std::vector added(name->sets.begin() + std::ssize(scenario.sets), name->sets.end());
  auto branch = branch_of(scenario, added);
  if (!branch) return std::nullopt;
  return std::move(*branch);
}

}  // namespace logquake::scenario
