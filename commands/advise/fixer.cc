#include "commands/advise/fixer.h"

#include <algorithm>

#include "commands/advise/symptoms.h"
#include "harness/run/failure.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {

std::vector<Remedy> Fixer::remedies(const Sets& sets, const Symptom& symptom) {
  const auto& scenario = *experiments_.configuration(sets);
  return uses_catalogue_ ? scenario.kit->remedies(scenario.document, symptom)
                         : std::vector<Remedy>();
}

Attempts& Fixer::attempts(const Symptom& symptom) {
  return attempts_[format("{}/{}/{}", name_of(symptom.kind), name_of(symptom.stage),
                          is_traced(symptom) ? symptom.cause : signature_of(symptom.cause))];
}

bool Fixer::has_close_call() const {
  return std::ranges::any_of(attempts_,
                             [](const auto& each) { return each.second.has_close_call; });
}

bool Fixer::is_worth_a_sweep(const Baseline& baseline, const Symptom& symptom) {
  if (is_waiting(symptom) || attempts(symptom).is_swept || symptom.entry.starts_with("program."))
    return false;
  // Drawn faults leave some runs without work, whatever the settings.
  if (symptom.kind == report::HarmKind::unjudged)
    return runs_with(baseline.sample, symptom).size() == baseline.sample.size();
  // If the catalogue asks for a change of code, as for at-least-once delivery, a setting would only hide the harm.
  // But what happens without any fault is no price of at-least-once delivery.
  const bool needs_no_fault =
      with_fewest_faults(runs_with(baseline.sample, symptom))->faults.empty();
  return ((!is_traced(symptom) || needs_no_fault) &&
          !has_programs(experiments_.configuration({})->document)) ||
         std::ranges::none_of(remedies(baseline.sets, symptom),
                              [](const Remedy& each) { return each.changes.empty(); });
}

std::optional<FoundFix> Fixer::fix_one(Baseline& baseline, const Filter& is_wanted) {
  enum class Way : std::uint8_t { remedies, last_resorts, sweep };
  for (const auto way : {Way::remedies, Way::last_resorts, Way::sweep}) {
    for (const auto& symptom : symptoms_in(baseline.sample)) {
      if (experiments_.is_stopped() || !is_wanted(symptom) ||
          !(way == Way::sweep ? is_worth_a_sweep(baseline, symptom) : uses_catalogue_))
        continue;
      auto failing = runs_with(baseline.sample, symptom);
      FixSearch search(experiments_, baseline, symptom, attempts(symptom),
                       way == Way::last_resorts);
      if (auto fix = way == Way::sweep ? search.sweep(*with_fewest_faults(failing), uses_catalogue_)
                                       : search.run())
        return FoundFix{std::move(*fix), std::move(failing)};
    }
  }
  return std::nullopt;
}

std::vector<FoundFix> Fixer::fix_scripted(Sets& sets, const Sample& runs, const Filter& is_wanted) {
  std::vector<Value> scripts;
  for (const auto& symptom : symptoms_in(runs)) {
    const auto& script = runs_with(runs, symptom).front()->script;
    if (script && is_wanted(symptom) && std::ranges::count(scripts, *script) == 0)
      scripts.push_back(*script);
  }

  std::vector<FoundFix> fixes;
  for (const auto& script : scripts) {
    const auto on_seeds = [&](const Sets& changes, std::uint64_t from, std::uint64_t to) {
      Sample all;
      for (auto step = from; step < to; ++step)
        std::ranges::copy(
            experiments_.run_scripts(changes, {script}, runs.front()->run.seed + step),
            std::back_inserter(all));
      return all;
    };
    if (std::ranges::none_of(symptoms_in(on_seeds(sets, 0, 1)), is_wanted))
      continue;  // an earlier fix has ended it
    for (Baseline baseline{sets, on_seeds(sets, 0, 4)};
         auto found = fix_one(baseline, is_wanted);) {
      const auto& fix = found->fix;
      const auto fresh = on_seeds(baseline.sets, 6, 8);  // a sweep may have used those between
      if (experiments_.is_stopped()) break;
      if (runs_with(fresh, fix.symptom).empty()) {
        sets = baseline.sets;
        fixes.push_back(std::move(*found));
      } else {
        attempts(fix.symptom).reject(fix.changes, "it still happens on fresh seeds");
        baseline = {sets, on_seeds(sets, 0, 4)};
      }
    }
  }
  // Those were settled on fresh seeds.
  for (auto& [harm, tried] : attempts_) tried.has_close_call = false;
  return fixes;
}

}  // namespace logquake::scenario::advice
