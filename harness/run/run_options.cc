#include "harness/run/run_options.h"

#include <algorithm>
#include <limits>
#include <map>

namespace logquake::scenario {

sim::Options simulation_options(const Scenario& scenario, const RunRequest& request,
                                const sim::Strategy& strategy) {
  sim::Options options;
  options.seed = request.seed;
  options.strategy = strategy;
  options.stack_fill = request.stack_fill;
  options.spare_stacks = request.spare_stacks;
  options.buggify = scenario.buggify;
  options.buggify_off.insert(scenario.buggify_off.begin(), scenario.buggify_off.end());
  options.max_events = scenario.max_events.value_or(options.max_events);
  options.start = scenario.start.value_or(options.start);
  if (scenario.journal) {
    // A session lasts as long as people like.
    options.max_events = scenario.max_events.value_or(std::numeric_limits<std::int64_t>::max());
    options.start = scenario.journal->clock;
  }
  options.unrestricted = scenario.unrestricted;
  options.network = scenario.network;
  options.defects.insert(scenario.defects.begin(), scenario.defects.end());
  return options;
}

Duration last_strike(const sim::FaultPlan& plan, std::uint64_t seed) {
  Duration last{};
  std::map<int, Duration> when;  // by the steps' numbers
  const auto numbers = sim::numbers_of(plan);
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    const auto& step = plan.steps[at];
    if (!sim::is_in_play(step, numbers[at], seed)) continue;
    if (const auto* instant = std::get_if<sim::AtInstant>(&step.when))
      when[numbers[at]] = instant->since_start;
    if (const auto* after = std::get_if<sim::AfterStep>(&step.when)) {
      const auto before = when.find(after->step);
      if (before != when.end()) when[numbers[at]] = before->second + after->delay;
    }
  }
  for (const auto& [number, strikes] : when) last = std::max(last, strikes);
  return last;
}

}  // namespace logquake::scenario
