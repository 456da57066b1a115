#include "harness/run/missed_steps.h"

#include <algorithm>
#include <set>
#include <variant>

#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

Phrase reason_of(const sim::FaultStep& step, int number,
                 const std::vector<sim::FaultMissed>& misses) {
  const auto missed = std::find_if(misses.begin(), misses.end(),
                                   [number](const auto& miss) { return miss.step == number; });
  if (missed != misses.end()) return missed->reason();
  if (const auto* fact = std::get_if<sim::OnFact>(&step.when)) {
    return Phrase("{} did not occur that often while the workload ran", fact->kind);
  }
  return Phrase("the workload ended first");
}

}  // namespace

std::vector<Phrase> missed_steps(const sim::FaultPlan& plan, std::uint64_t seed,
                                 const std::vector<sim::StruckFault>& struck,
                                 const std::vector<sim::FaultMissed>& misses) {
  std::vector<Phrase> lines;
  std::set<int> absent;  // steps that did not strike, for whatever reason
  const auto numbers = sim::numbers_of(plan);
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    const auto& step = plan.steps[at];
    const int number = numbers[at];
    const auto is_it = [number](const sim::StruckFault& fault) { return fault.step == number; };
    const auto is_missed = [number](const sim::FaultMissed& miss) { return miss.step == number; };
    // Whether an action can begin is known only when it has been invoked.
    const bool did_nothing =
        std::holds_alternative<sim::Invoke>(step.what) && std::ranges::any_of(misses, is_missed);
    if (!did_nothing && std::ranges::any_of(struck, is_it)) continue;
    // What only undoes others' work has missed nothing where nothing is left to undo.
    if (sim::only_undoes(step.what) && std::any_of(misses.begin(), misses.end(), is_missed))
      continue;
    const auto* after = std::get_if<sim::AfterStep>(&step.when);
    const bool is_told = after != nullptr && absent.contains(after->step);
    absent.insert(number);
    if (is_told || !sim::is_in_play(step, number, seed)) continue;
    lines.push_back(Phrase("step {} of the fault plan was never injected ({}, {}): {}", number,
                           sim::sentence_of(step.what), sim::sentence_of(step.when),
                           reason_of(step, number, misses)));
  }
  return lines;
}

}  // namespace logquake::scenario
