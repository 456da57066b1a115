#include "commands/advise/questions.h"

#include <algorithm>

#include "commands/advise/evidence.h"
#include "commands/advise/symptoms.h"
#include "harness/document/document_secrets.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

/// Any change shifts a run's timing, so a new cause of duplicates or stalls in one run is chance.
std::optional<Symptom> harm_only_in(const Sample& changed, const Sample& usual, const Sets& sets) {
  for (const auto& symptom : symptoms_in(changed)) {
    if (is_waiting(symptom) || !runs_with(usual, symptom).empty()) continue;
    const auto runs = runs_with(changed, symptom).size();
    const bool is_named = !symptom.cause.empty() && sets.front().ends_with(symptom.cause);
    const bool is_new_loss = is_worse(symptom.kind, report::HarmKind::internal_loss) &&
                             (runs > 1 || runs_with_kind(usual, symptom.kind) == 0);
    if (is_named || is_new_loss || runs >= std::max<std::size_t>(2, usual.size() / 2))
      return symptom;
  }
  return std::nullopt;
}

}  // namespace

std::vector<report::Question> questions_about(const Scenario& scenario, Experiments& experiments,
                                              std::uint64_t first_seed, std::int64_t seeds) {
  const auto guesses = guesses_with_alternatives(scenario);
  if (guesses.empty() || has_programs(scenario.document) || !experiments.configuration({}))
    return {};
  seeds = std::clamp<std::int64_t>(seeds, 4, 8);
  experiments.limit_runs(experiments.runs() + 12 * seeds);
  experiments.announce("trying the alternatives of guessed values");
  const auto usual = experiments.hunt({}, first_seed, seeds);
  const auto secrets = secrets_of(scenario.document);

  std::vector<std::pair<report::HarmKind, report::Question>> found;
  for (const auto& guess : guesses) {
    std::optional<Symptom> harm;
    bool has_run = false;
    report::Question question{secrets.hide(guess.text)};
    for (auto sets = guess.alternatives.begin(); !harm && sets != guess.alternatives.end();
         ++sets) {
      if (sets->empty() || !experiments.configuration(*sets)) continue;
      // Most alternatives that matter lose data at once.
      for (const auto count : {std::int64_t{2}, seeds}) {
        const auto runs = experiments.hunt(*sets, first_seed, count);
        has_run = !runs.empty();
        harm = harm_only_in(runs, usual, *sets);
        if (!harm) continue;
        question.sets = *sets;
        question.seed = runs_with(runs, *harm).front()->run.seed;
        question.harm = secrets.hide(
            format("{} ({})", title_of(harm->kind), is_traced(*harm) ? harm->cause : harm->why));
        if (harm->kind == report::HarmKind::loss) break;
      }
    }
    for (auto& set : question.sets) set = secrets.hide(set);
    if (harm || !has_run)
      found.emplace_back(harm ? harm->kind : report::HarmKind::none, std::move(question));
  }

  std::ranges::stable_sort(found, is_worse, &decltype(found)::value_type::first);
  std::vector<report::Question> questions;
  questions.reserve(found.size());
  for (auto& [kind, question] : found) questions.push_back(std::move(question));
  return questions;
}

}  // namespace logquake::scenario::advice
