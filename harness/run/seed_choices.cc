#include "harness/run/seed_choices.h"

#include <iterator>

#include "harness/run/branch.h"
#include "harness/scenario/fault_sequence.h"
#include "sim/random.h"

namespace logquake::scenario {

sim::Strategy strategy_for(const Scenario& scenario, std::uint64_t seed) {
  if (scenario.strategy) return *scenario.strategy;
  sim::Strategy strategy;
  if (scenario.mix.families.empty()) return strategy;
  auto random = sim::Random(seed).split("strategy");
  switch (random.below(4)) {
    case 0:
      strategy.kind = sim::Strategy::Kind::random;
      break;
    case 1:
      strategy.kind = sim::Strategy::Kind::pct;
      break;
    default:
      break;
  }
  return strategy;
}

sim::FaultPlan plan_for(const Scenario& scenario, std::uint64_t seed) {
  if (!scenario.swarm.settings.empty()) {
    const auto own = for_seed(scenario, seed);
    return own ? plan_for(*own, seed) : scenario.plan;
  }
  auto plan = scenario.plan;
  auto targets = scenario.setup->targets();
  for (const auto& site : scenario.kit->yield_sites()) targets.sites.emplace_back(site.name);
  auto drawn = draw_faults(scenario.mix, targets, scenario.length, seed, sim::next_number(plan));
  plan.steps.insert(plan.steps.end(), std::make_move_iterator(drawn.begin()),
                    std::make_move_iterator(drawn.end()));
  draw_fault_sequences(scenario.document, targets, scenario.length, seed, plan);
  append_steps(plan, scenario.branch_plan);
  sim::settle_occurrences(plan, seed);
  return plan;
}

}  // namespace logquake::scenario
