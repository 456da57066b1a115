#include "harness/campaign/step_rarity.h"

#include <algorithm>
#include <bit>

namespace logquake::scenario {
namespace {

/// Chosen: there are few yield sites, and each marks a race; a request can fail in most ways.
std::int64_t weight_of_step(const RunStep& step) {
  if (step.kind == RunStep::Kind::yield) return 8;
  return step.kind == RunStep::Kind::request ? 3 : 1;
}

}  // namespace

std::vector<StepCount> count_steps(const std::vector<RunStep>& steps) {
  std::vector<StepCount> counts;
  std::map<std::uint64_t, std::uint64_t> totals;
  for (const auto& step : steps) {
    counts.push_back({step.context, step.count});
    totals[step.id] += step.count;
  }
  for (const auto& [id, total] : totals) counts.push_back({id, total});
  return counts;
}

void StepRarity::add_run(const std::vector<StepCount>& counts, std::int64_t events) {
  // The logarithm keeps a step rare that one run repeats in a loop.
  for (const auto& [key, count] : counts)
    frequencies_[key] += static_cast<std::int64_t>(std::bit_width(count));
  ++runs_;
  events_ += events;
}

std::vector<RankedStep> StepRarity::rank(const std::vector<const RunStep*>& steps,
                                         sim::Random& random) const {
  // Two rounds, or a frequent step would win by the number of its contexts.
  std::map<std::uint64_t, RankedStep> contexts;
  for (const auto* step : steps) {
    const auto drawn = draw_rank(step->context, random);
    auto& best = contexts[step->id];
    if (best.step == nullptr || drawn < best.rank) best = {step, drawn};
  }
  std::vector<RankedStep> ranked;
  ranked.reserve(contexts.size());
  for (const auto& [id, best] : contexts)
    ranked.push_back({best.step, draw_rank(id, random) / weight_of_step(*best.step)});
  std::ranges::stable_sort(ranked, {}, &RankedStep::rank);
  return ranked;
}

std::int64_t StepRarity::draw_rank(std::uint64_t key, sim::Random& random) const {
  constexpr std::int64_t prior = 2;  // a few runs do not prove that a step never occurs
  const auto found = frequencies_.find(key);
  return (prior + (found == frequencies_.end() ? 0 : found->second)) * random.between(1, 1'000'000);
}

}  // namespace logquake::scenario
