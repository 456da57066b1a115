#include "commands/advise/diagnose.h"

#include <algorithm>

#include "commands/advise/actions.h"
#include "commands/advise/evidence.h"
#include "commands/advise/fix_search.h"
#include "commands/advise/harder_trial.h"
#include "commands/advise/sweep.h"
#include "commands/advise/symptoms.h"
#include "commands/advise/trigger.h"
#include "harness/document/document_secrets.h"
#include "harness/run/concrete.h"
#include "harness/run/failure.h"
#include "reports/judge/judge.h"
#include "reports/plain_text.h"
#include "reports/stored_names.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

report::HarmKind harm_of(const Symptom& symptom) {
  return symptom.cause == report::dead_link_checker || symptom.cause == liveness_checker
             ? report::HarmKind::outage
             : symptom.kind;
}

std::optional<Symptom> subject_in(const Sample& first, const DiagnosisRequest& request) {
  auto symptoms = symptoms_in(first);
  std::ranges::stable_sort(symptoms, {}, is_waiting);
  for (auto symptom : symptoms) {
    // Only the experiments know whether a stall is waiting.
    auto plain = symptom;
    if (is_waiting(plain)) plain.stage = report::PipelineStage::checkers;
    if (request.subject ? is_same(plain, *request.subject)
                        : !is_traced(symptom) && harm_of(symptom) == request.harm)
      return symptom;
  }
  return std::nullopt;
}

/// The faults of `smaller`, with the times that the timeline of `run` shows. A fault that waits for
/// an event strikes at another time once the faults before it are dropped.
std::vector<Phrase> as_in_the_run(const Observation& smaller, const Observation& run) {
  auto faults = smaller.faults;
  if (faults.size() != smaller.struck.size() || run.faults.size() != run.struck.size())
    return faults;
  for (std::size_t at = 0; at < faults.size(); ++at) {
    if (std::ranges::count(run.struck, smaller.struck[at]) != 1) continue;
    const auto same = std::ranges::find(run.struck, smaller.struck[at]) - run.struck.begin();
    faults[at] = run.faults[static_cast<std::size_t>(same)];
  }
  return faults;
}

class Diagnostician {
 public:
  Diagnostician(const Scenario& scenario, Experiments& experiments, Symptom symptom,
                const Observation& run, const DiagnosisRequest& request)
      : scenario_(scenario),
        experiments_(experiments),
        symptom_(std::move(symptom)),
        run_(run),
        request_(request),
        found_{.harm = request.harm,
               .where = symptom_.where,
               .evidence = report::CauseEvidence::unknown,
               .cause = Phrase(
                   "the experiments did not finish; `logquake advise --shrink` has more runs."),
               .seed = request.seed} {}

  TestedHarm run() && {
    const bool tries_settings = request_.tries_settings && !is_waiting(symptom_);
    // With many faults, dropping them can use up the budget, and a fix is worth more than their list.
    const bool has_many_faults = run_.fault_summary.count > 3;
    if (tries_settings && has_many_faults) try_remedies(run_);
    const auto witness = find_needs();
    if (tries_settings && !has_many_faults) try_remedies(run_);
    if (tries_settings && has_many_faults && witness && found_.cure.empty()) {
      // A change shifts the timing, so one of many faults may miss its trigger and void the run.
      const auto few = experiments_.run_scripts({}, {witness->scenario.document}, request_.seed);
      if (!runs_with(few, symptom_).empty()) try_remedies(*few.front());
    }
    if (tries_settings && witness && found_.cure.empty()) sweep(*witness);
    if (!found_.cure.empty() && witness) found_.evidence = report::CauseEvidence::tested;
    if (found_.cure.empty()) advise_without_cure();
    found_.runs = experiments_.runs();
    return {std::move(found_), std::move(action_)};
  }

 private:
  std::optional<Witness> find_needs() {
    // A few items may be harmed without the faults that harm most of them.
    const auto size = size_in(run_, symptom_);
    auto witness = with_needed_faults(experiments_, symptom_, run_, (size + 1) / 2);
    if (!witness || experiments_.is_stopped()) return std::nullopt;
    found_.faults = as_in_the_run(*witness->run, run_);
    if (!is_waiting(symptom_) && !is_traced(symptom_))
      found_.workloads = needed_workloads(experiments_, symptom_, *witness);
    auto needs =
        found_.faults.size() > 3 ? std::vector{witness->run->fault_summary.text} : found_.faults;
    needs.insert(needs.end(), found_.workloads.begin(), found_.workloads.end());
    const auto all = joined(needs, "; ");
    found_.cause = needs.empty()           ? Phrase("it needs no fault.")
                   : found_.faults.empty() ? Phrase("it needs no fault, but {}.", all)
                                           : report::needed_faults_cause(found_.faults.size(), all);
    if (const auto smaller = found_.faults.empty() ? 0 : size_without_faults(); smaller > 0)
      found_.cause = Phrase("it affects {} without faults, and {} with: {}.",
                            report::grouped(smaller), report::grouped(size), all);
    if (!needs.empty() || is_traced(symptom_)) found_.evidence = report::CauseEvidence::tested;
    return witness;
  }

  std::int64_t size_without_faults() {
    const auto calm = experiments_.run_without_faults({}, request_.seed);
    return calm.empty() ? 0 : size_in(*calm.front(), symptom_);
  }

  void try_remedies(const Observation& run) {
    Baseline baseline{{}, {&run}};
    Attempts attempts;
    const auto fix = FixSearch(experiments_, baseline, symptom_, attempts, false).run();
    postponed_ = attempts.postponed;
    if (!fix || fix->runs.after > 0 || fix->still_harmed > 0) return;
    accept(fix->changes, fix->holds_when_harder);
    for (const auto& note : fix->notes) {
      if (action_.text().find(note.text()) == std::string::npos) action_ += " " + note;
    }
  }

  void sweep(const Witness& witness) {
    // As in `advise`: a setting would only hide what at-least-once delivery does after a fault.
    if (is_traced(symptom_) && !witness.run->faults.empty() &&
        !code_change_for(scenario_, {symptom_}).empty())
      return;
    Sweep sweep(experiments_, symptom_, true, witness, request_.most_runs);
    while (const auto cure = sweep.next()) {
      if (cure->confirmed_seeds == 0) return;  // and neither could the next be confirmed
      const auto harder = harder_trial(experiments_, symptom_, witness, cure->changes);
      if (harder.returns_if.empty()) return accept(cure->changes, harder.is_complete);
      if (!postponed_) postponed_ = Postponement{cure->changes, harder.returns_if};
    }
  }

  void accept(const std::vector<SettingChange>& changes, bool holds_when_harder) {
    for (const auto& change : changes) found_.cure.push_back(change.set);
    const auto settings = changes_text(changes);
    const auto note = code_change_for(scenario_, {symptom_});
    if (holds_when_harder) {
      action_ = Phrase(
          "Set {}. That ends it in this run, also with ten times the faults' length or the load.",
          settings);
    } else if (symptom_.kind == report::HarmKind::outage && !run_.has_dead_link) {
      action_ = Phrase("Set {}. That helps in this run; longer faults were not tried.", settings);
    } else {
      action_ = Phrase("{}{} ends it in this run; longer faults and more load were not tried.",
                       note.empty() ? "" : note + " ", settings);
    }
    for (const auto& change : changes) {
      if (!change.price.empty()) action_ += " " + change.price;
    }
  }

  void advise_without_cure() {
    if (!postponed_) return;
    const auto note = code_change_for(scenario_, {symptom_});
    action_ = Phrase("{}{} only postpones it: it returns {}.", note.empty() ? "" : note + " ",
                     changes_text(postponed_->changes), postponed_->returns_if);
  }

  const Scenario& scenario_;
  Experiments& experiments_;
  Symptom symptom_;
  const Observation& run_;
  const DiagnosisRequest& request_;
  report::Diagnosis found_;
  Phrase action_;
  std::optional<Postponement> postponed_;
};

}  // namespace

std::optional<TestedHarm> diagnose(const Scenario& scenario, const DiagnosisRequest& request) {
  const auto exact = concrete(scenario, *scenario.catalog, request.seed, request.strategy);
  if (!exact) return std::nullopt;
  Experiments experiments(*exact, request.jobs, request.progress);
  experiments.limit_memory(request.memory_bytes);
  experiments.limit_runs(request.most_runs);
  experiments.limit_events(request.most_events);
  if (!experiments.configuration({})) return std::nullopt;
  const auto first = experiments.hunt({}, request.seed, 1);
  auto symptom = subject_in(first, request);
  if (!symptom) return std::nullopt;

  auto tested =
      Diagnostician(*exact, experiments, std::move(*symptom), *first.front(), request).run();
  const auto secrets = secrets_of(scenario.document);
  for (auto* text : {&tested.diagnosis.cause, &tested.action}) *text = secrets.hide(*text);
  for (auto& set : tested.diagnosis.cure) set = secrets.hide(set);
  return tested;
}

}  // namespace logquake::scenario::advice
