#include "commands/advise/fix_search.h"

#include <algorithm>
#include <utility>

#include "commands/advise/new_writes.h"
#include "commands/advise/sweep.h"
#include "commands/advise/trigger.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

constexpr std::size_t most_witnesses = 6;
// Any change shifts a run's timing, which alone may remove a harm from one or two runs.
constexpr std::size_t fewest_runs_for_a_guess = 4;

Sample first_of(Sample runs) {
  runs.resize(std::min(runs.size(), most_witnesses));
  return runs;
}

std::vector<SettingChange> changes_of(const std::vector<Remedy>& remedies) {
  std::vector<SettingChange> changes;
  for (const auto& remedy : remedies)
    changes.insert(changes.end(), remedy.changes.begin(), remedy.changes.end());
  return changes;
}

}  // namespace

std::string settings_text(const std::vector<SettingChange>& changes) {
  std::vector<std::string> settings;
  for (const auto& change : changes) {
    if (!contains(settings, change.setting)) settings.push_back(change.setting);
  }
  return joined(settings);
}

void Attempts::note(const std::string& text) {
  if (!text.empty() && !contains(notes, text)) notes.push_back(text);
}

void Attempts::reject(const std::vector<SettingChange>& changes, const std::string& why) {
  for (const auto& change : changes) rejected.insert(change.set);
  note(rejections.emplace_back(format("Tried {}: {}.", settings_text(changes), why)));
}

FixSearch::FixSearch(Experiments& experiments, Baseline& baseline, Symptom target,
                     Attempts& attempts, bool takes_last_resorts)
    : experiments_(experiments),
      baseline_(baseline),
      target_(std::move(target)),
      attempts_(attempts),
      takes_last_resorts_(takes_last_resorts),
      failing_(runs_with(baseline.sample, target_)) {}

std::optional<Fix> FixSearch::run() {
  // Each turn that fails rejects a remedy, so the loop ends.
  while (!experiments_.is_stopped()) {
    chosen_.clear();
    witnesses_ = first_of(failing_);
    if (!extend()) break;
    if (auto fix = verify()) return fix;
  }
  return std::nullopt;
}

std::optional<Fix> FixSearch::sweep(const Observation& example, bool uses_catalogue) {
  is_sweeping_ = true;
  experiments_.announce("trying other values of settings");
  const auto witness = with_needed_faults(experiments_, target_, example);
  if (!witness) return std::nullopt;

  // 150 runs cover all settings of a pipeline. Slow recovery from several faults gets the likeliest ones.
  const bool is_minor = target_.kind == report::HarmKind::outage && !witness->run->has_dead_link &&
                        witness->run->fault_summary.count > 1 &&
                        !experiments_.configuration({})->mix.families.empty();
  Sweep sweep(experiments_, target_, uses_catalogue, *witness, is_minor ? 6 : 150);
  while (auto cure = sweep.next()) {
    chosen_ = {
        {std::move(cure->changes), Phrase("Found by experiment; size the value for your load.")}};
    witnesses_ = first_of(failing_);
    if (cure->confirmed_seeds == 0 && failing_.size() < fewest_runs_for_a_guess) {
      attempts_.note("Too rare to verify a fix; use more --seeds.");
      attempts_.is_swept = true;
      return std::nullopt;
    }
    if (attempts_.rejected.contains(chosen_.front().changes.front().set) ||
        !experiments_.configuration(sets_with(chosen_)) ||
        runs_with(experiments_.repeat(sets_with(chosen_), witnesses_), target_).size() * 4 >
            witnesses_.size())
      continue;
    if (auto fix = verify()) return fix;
  }
  attempts_.is_swept = true;
  attempts_.note(sweep.failure_text());
  return std::nullopt;
}

Sets FixSearch::sets_with(const Remedies& remedies) const {
  auto sets = baseline_.sets;
  for (const auto& change : changes_of(remedies)) sets.push_back(change.set);
  return sets;
}

Residue FixSearch::left_by(const Remedies& remedies, const Sample& runs) {
  return residue_of(target_, baseline_.sample, experiments_.repeat(sets_with(remedies), runs));
}

std::optional<Remedy> FixSearch::next_remedy(const Residue& left) {
  if (is_sweeping_) return std::nullopt;
  const auto sets = sets_with(chosen_);
  const auto& scenario = *experiments_.configuration(sets);
  // A violation or a dead link names no setting, but the other harms of its runs may.
  const bool has_dead_link = target_.kind == report::HarmKind::outage &&
                             std::ranges::any_of(left.runs, &Observation::has_dead_link);
  auto symptoms =
      target_.kind == report::HarmKind::violation ? std::vector<Symptom>() : left.symptoms;
  if (target_.kind == report::HarmKind::violation || has_dead_link)
    std::ranges::move(symptoms_in(left.runs), std::back_inserter(symptoms));
  for (const auto& symptom : symptoms) {
    for (auto& remedy : scenario.kit->remedies(scenario.document, symptom)) {
      const auto is_new = [&](const SettingChange& change) {
        return !contains(sets, change.set) && !attempts_.rejected.contains(change.set);
      };
      if (std::ranges::none_of(remedy.changes, is_new)) continue;
      if (!remedy.is_last_resort) return std::move(remedy);
      if (!takes_last_resorts_) continue;
      if (failing_.size() >= fewest_runs_for_a_guess) return std::move(remedy);
      attempts_.note("Too rare to verify a fix; use more --seeds.");
    }
  }
  return std::nullopt;
}

// A remedy is kept even if it changes nothing yet: it may work only together with the next one.
bool FixSearch::extend() {
  const auto known = chosen_.size();
  while (auto remedy = next_remedy(left_by(chosen_, witnesses_))) {
    chosen_.push_back(*remedy);
    experiments_.announce("trying " + settings_text(changes_of(chosen_)));
    const auto sets = sets_with(chosen_);
    std::string why;
    if (const auto& changed = experiments_.configuration(sets); !changed) {
      why = changed.error().message;
    } else if (const auto stopped =
                   reduced_flows(witnesses_, experiments_.repeat(sets, witnesses_), 10);
               !stopped.empty() && !experiments_.is_stopped() && !delivers_without_faults(sets)) {
      why = "it stops the data: " + stopped.front();
    }
    if (why.empty()) continue;
    attempts_.reject(remedy->changes, why);
    chosen_.pop_back();
  }
  return chosen_.size() > known;
}

// With min.insync.replicas=2, a producer without retries fails while two brokers are down. That is the
// price of not losing those records, whereas a change that also stops a healthy pipeline is wrong.
bool FixSearch::delivers_without_faults(const Sets& sets) {
  const auto seed = baseline_.sample.front()->run.seed;
  return target_.kind == report::HarmKind::loss &&
         reduced_flows(experiments_.run_without_faults(baseline_.sets, seed),
                       experiments_.run_without_faults(sets, seed), 90)
             .empty();
}

void FixSearch::minimize() {
  const auto best = left_by(chosen_, witnesses_);
  for (auto at = chosen_.size(); at-- > 0 && chosen_.size() > 1;) {
    auto fewer = chosen_;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
    if (!experiments_.configuration(sets_with(fewer))) continue;
    const auto runs = experiments_.repeat(sets_with(fewer), witnesses_);
    const auto left = residue_of(target_, baseline_.sample, runs);
    if (left.runs.size() <= best.runs.size() && left.items <= best.items &&
        reduced_flows(witnesses_, runs, 50).empty())
      chosen_ = std::move(fewer);
  }
}

bool FixSearch::helps(const Sample& runs) {
  const auto left = left_by(chosen_, runs);
  if (experiments_.is_stopped()) return false;
  if (left.runs.size() * 2 <= runs.size() ||
      left.items * 2 <= residue_of(target_, baseline_.sample, runs).items)
    return true;
  attempts_.reject(changes_of(chosen_),
                   format("{} of {} failing runs still fail", left.runs.size(), runs.size()));
  return false;
}

// Nothing if the change only reduces the harm. `changed` are the baseline's runs with it.
std::optional<HarderResult> FixSearch::try_harder(const Sample& changed) {
  Sample cured;
  for (std::size_t at = 0; at < changed.size(); ++at) {
    if (shows(*baseline_.sample[at], target_) && !shows(*changed[at], target_))
      cured.push_back(baseline_.sample[at]);
  }
  if (cured.empty() || !runs_with(changed, target_).empty()) return std::nullopt;
  const auto* run = with_fewest_faults(cured);
  auto scenario = experiments_.written_out(*run);
  if (!scenario) return std::nullopt;
  const auto changes = changes_of(chosen_);
  experiments_.announce("trying longer faults and more load with " + settings_text(changes));
  auto result = harder_trial(experiments_, target_, {std::move(*scenario), run}, changes);
  if (result.returns_if.empty() || run->fault_summary.count < 2) return result;
  // Longer faults overlap the next ones, and together they may exceed what any setting survives.
  const auto fewer = with_needed_faults(experiments_, target_, *run);
  return fewer ? harder_trial(experiments_, target_, *fewer, changes) : result;
}

std::optional<Fix> FixSearch::verify() {
  if (!helps(witnesses_)) return std::nullopt;
  const auto& before = baseline_.sample;
  Sample after;
  for (std::set<Sets> hunted;;) {
    minimize();
    experiments_.announce("verifying " + settings_text(changes_of(chosen_)));
    after = experiments_.hunt(sets_with(chosen_), before);
    if (!hunted.insert(sets_with(chosen_)).second) break;
    // The other seeds may show a cause that the witnesses lack.
    const auto left = residue_of(target_, before, after);
    for (const auto& symptom : left.symptoms) {
      const auto runs = first_of(runs_with(left.runs, symptom));
      const bool has_own_turn = !symptom.is_like(target_) && !runs_with(before, symptom).empty();
      if (!has_own_turn && next_remedy({runs, {symptom}}))
        witnesses_.insert(witnesses_.end(), runs.begin(), runs.end());
    }
    if (!extend()) break;
  }
  if (!helps(failing_)) return std::nullopt;
  if (const auto why = objection_to(
          target_, before, after,
          !reduced_flows(before, after, 50).empty() && delivers_without_faults(sets_with(chosen_)));
      !why.empty()) {
    attempts_.has_close_call |= !is_sweeping_;
    attempts_.reject(changes_of(chosen_), why);
    return std::nullopt;
  }
  if (const auto& configured = experiments_.configuration(baseline_.sets);
      configured && !keeps_new_writes_arriving(experiments_, *configured, changes_of(chosen_))) {
    attempts_.reject(changes_of(chosen_), "new writes to the source no longer arrive");
    return std::nullopt;
  }
  // `after` was attacked at its own weak points, which finds new harm but makes an unfair comparison.
  const auto same = experiments_.repeat(sets_with(chosen_), before);
  if (same.empty()) return std::nullopt;
  const auto harder = try_harder(same);
  if (harder && !harder->returns_if.empty()) {
    attempts_.reject(changes_of(chosen_), "the harm returns " + harder->returns_if);
    if (!attempts_.postponed)
      attempts_.postponed = Postponement{changes_of(chosen_), harder->returns_if};
    return std::nullopt;
  }
  Fix fix{.symptom = target_,
          .changes = changes_of(chosen_),
          .runs = {target_.kind, std::ssize(failing_), std::ssize(runs_with(same, target_))},
          .still_harmed = std::ssize(left_by(chosen_, failing_).runs),
          .effects = effects_of(before, same),
          .prices = prices_of(before, same),
          .reduced_flows = reduced_flows(before, same, 90),
          .seeds = std::ssize(before),
          .holds_when_harder = harder && harder->is_complete};
  if (harder && !harder->is_complete)
    fix.limits.emplace_back("It was not tested under longer faults and more load.");
  for (const auto& remedy : chosen_) {
    if (!remedy.note.empty() && !contains(fix.notes, remedy.note)) fix.notes.push_back(remedy.note);
    if (remedy.needs_code_change) fix.code_changes.push_back(remedy.note);
    if (!remedy.limit.empty() && !contains(fix.limits, remedy.limit))
      fix.limits.push_back(remedy.limit);
  }
  for (const auto& change : fix.changes) {
    if (!change.price.empty()) fix.notes.push_back(change.price);
  }
  baseline_ = {sets_with(chosen_), after};
  return fix;
}

}  // namespace logquake::scenario::advice
