#include "commands/advise/harder_scenarios.h"

#include <algorithm>

#include "harness/run/concrete.h"

namespace logquake::scenario::advice {
namespace {

constexpr int factor = 10;

Duration time_of(const sim::FaultStep& step) {
  const auto* instant = std::get_if<sim::AtInstant>(&step.when);
  return instant == nullptr ? Duration::zero() : instant->since_start;
}

bool undoes(const sim::FaultStep& later, const sim::FaultStep& fault) {
  const auto key = key_of(later.what);
  return key == sim::traits_of(fault.what).undone_by || key == "heal_all";
}

/// Returns by how much the longest fault has grown.
Duration delay_repairs(sim::FaultPlan& plan, Duration length) {
  const auto original = plan.steps;
  Duration longest{};
  for (std::size_t at = 0; at < original.size(); ++at) {
    const auto& step = original[at];
    auto lasts = sim::duration_of(step.what).value_or(Duration::zero());
    if (!sim::only_undoes(step.what)) {
      const auto is_repair = [&step](const sim::FaultStep& each) { return undoes(each, step); };
      if (lasts == Duration::zero() && !sim::traits_of(step.what).undone_by.empty() &&
          std::ranges::none_of(original, is_repair))
        lasts = length - time_of(step);
    } else if (auto* after = std::get_if<sim::AfterStep>(&plan.steps[at].when)) {
      lasts = after->delay;
      after->delay *= factor;
    } else if (auto* instant = std::get_if<sim::AtInstant>(&plan.steps[at].when)) {
      lasts = instant->since_start;
      for (const auto& fault : original) {
        if (undoes(step, fault) && time_of(fault) <= time_of(step))
          lasts = std::min(lasts, time_of(step) - time_of(fault));
      }
      instant->since_start += lasts * (factor - 1);
    }
    longest = std::max(longest, lasts);
  }
  return longest * (factor - 1);
}

void scale(Value* duration, int times, int by) {
  if (duration == nullptr) return;
  const auto old = parse_duration(duration->text());
  if (!old || *old <= Duration::zero()) return;
  *duration =
      Value::of_text(logquake::to_text(std::max(*old * times / by, std::min<Duration>(*old, 1ms))));
}

}  // namespace

Value with_longer_faults(Value document, sim::FaultPlan plan, Duration length) {
  const auto growth = delay_repairs(plan, length);
  if (growth <= Duration::zero()) return document;
  set_plan(document, plan);
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    if (auto* fault = document.find("fault")->elements()[at].find(key_of(plan.steps[at].what)))
      scale(fault->find("for"), factor, 1);
  }
  document.set("length", Value::of_text(logquake::to_text(length + growth)));
  return document;
}

Value with_more_load(Value document) {
  auto* workloads = document.find("workload");
  if (workloads == nullptr) return document;
  for (auto& each : workloads->elements()) {
    scale(each.find("every"), 1, factor);
    if (auto* count = each.find("count"); count != nullptr && count->is(Value::Kind::integer))
      *count = Value::of_integer(count->integer() * factor);
  }
  return document;
}

}  // namespace logquake::scenario::advice
