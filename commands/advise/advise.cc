#include "commands/advise/advise.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "commands/advise/evidence.h"
#include "commands/advise/example.h"
#include "commands/advise/fix_search.h"
#include "commands/advise/fixer.h"
#include "commands/advise/matrix.h"
#include "commands/advise/patch_check.h"
#include "commands/advise/questions.h"
#include "commands/advise/symptoms.h"
#include "harness/document/document_secrets.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/program_tables.h"
#include "reports/judge/judge.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

class Adviser {
 public:
  Adviser(const Scenario& scenario, const Request& request)
      : scenario_(scenario),
        request_(request),
        experiments_(scenario, request.jobs, request.progress),
        matrix_experiments_(scenario, request.jobs,
                            [this](std::int64_t, const std::string& activity) {
                              return !request_.progress ||
                                     request_.progress(experiments_.runs(), activity);
                            }),
        fixer_(experiments_, request.uses_catalogue) {
    for (auto* each : {&experiments_, &matrix_experiments_}) {
      each->limit_memory(request.memory_bytes);
      each->use_log(request.log);
      each->on_run([this](const Observation& seen) { report_first_finding(seen); });
    }
    matrix_experiments_.limit_runs(INT64_MAX);
    advice_.logquake = version();
    advice_.scenario = scenario.asked_for;
    advice_.first_seed = advice_.first_fresh_seed = request.first_seed;
    advice_.pipeline = pipeline_of(scenario);
    advice_.covers = covers_of(scenario);
    advice_.random_faults = !scenario.mix.families.empty();
  }

  Result<Advice> run() && {
    // The rest is for the seeds before and after these fixes, and for fresh ones.
    experiments_.limit_runs(std::max<std::int64_t>(3, request_.most_runs - 3 * request_.seeds));
    if (search_without_faults()) {
      if (request_.has_matrix) search_under_single_faults();
      experiments_.limit_runs(request_.most_runs);
      experiments_.announce("hunting");
      if (!request_.samples_adaptively || !search_on_few_seeds()) search_on_all_seeds();
      if (matrix_) advice_.matrix = matrix_->cells(fixed_.sets, advice_.files);
      sum_up();
      add_prices_without_faults();
      add_examples();
      advice_.questions =
          questions_about(scenario_, matrix_experiments_, request_.first_seed, request_.seeds);
      matrix_experiments_.limit_runs(INT64_MAX);
    }
    name_first_start_harms();
    advice_.seeds = std::ssize(original_);
    advice_.flows = flows_in(original_);
    advice_.matrix_runs = matrix_experiments_.runs();
    add_verified_patch(advice_, scenario_, matrix_experiments_);
    if (experiments_.is_interrupted() || matrix_experiments_.is_interrupted())
      return Error{ErrorCode::timed_out, format("interrupted after {} runs", experiments_.runs())};
    advice_.runs = experiments_.runs();
    advice_.configurations = experiments_.configurations();
    hide_passwords();
    return std::move(advice_);
  }

 private:
  static bool is_harm(const Symptom& symptom) {
    return !is_waiting(symptom) && symptom.kind != report::HarmKind::unjudged;
  }

  void name_first_start_harms() {
    const auto note = [this](const Symptom& symptom, const Sample& sample, auto& notes) {
      const auto runs = runs_with(sample, symptom);
      const auto is_early = [this](const Observation* seen) {
        return !seen->faults.empty() &&
               attacks_first_start(experiments_.configuration({})->document, seen->run.seed);
      };
      if (!runs.empty() && std::ranges::all_of(runs, is_early))
        notes.insert(notes.begin(),
                     "Only runs whose faults attack the first start showed this harm.");
    };
    for (auto& fix : advice_.fixes) note(fix.symptom, original_, fix.notes);
    for (auto& left : advice_.remaining) note(left.symptom, left_, left.notes);
  }

  void report_first_finding(const Observation& seen) {
    for (const auto& symptom : symptoms_in({&seen})) {
      // An expectation may count on the scripted faults.
      if (is_harm(symptom) && (symptom.kind != report::HarmKind::violation || seen.has_dead_link) &&
          request_.on_first_finding && !std::exchange(has_finding_, true))
        request_.on_first_finding(symptom, seen);
    }
  }

  /// False if the pipeline stays broken, as with a task that fails at its first record. No other
  /// change could be verified then.
  bool search_without_faults() {
    experiments_.announce("running without faults");
    single_ = experiments_.run_without_faults({}, request_.first_seed);
    if (symptoms_in(single_).empty()) return true;
    // Scripted steps may be part of the set-up, such as create-topic. Harm from leaving them out does not count.
    original_ = experiments_.hunt({}, request_.first_seed, 2);
    const auto counts = [this](const Symptom& symptom) {
      return runs_with_kind(original_, symptom.kind) > 0 ||
             (scenario_.plan.steps.empty() && is_harm(symptom));
    };
    early_ = fixer_.fix_scripted(early_sets_, single_, counts);

    experiments_.limit_runs(request_.most_runs);
    const auto calm = experiments_.run_without_faults(early_sets_, request_.first_seed);
    const bool is_stuck =
        std::ranges::any_of(flows_in(calm), [](const auto& flow) { return flow.pending > 0; });
    for (const auto& symptom : symptoms_in(calm)) {
      if (!advice_.complete || !counts(symptom) ||
          (symptom.kind != report::HarmKind::unjudged &&
           symptom.cause != report::dead_link_checker &&
           (symptom.kind != report::HarmKind::violation || !is_stuck)))
        continue;
      advice_.stopped_by = symptom.why;
      advice_.complete = false;
      advice_.harms = effects_of(original_, original_);
      auto& left = advice_.remaining.emplace_back(remainder_of(symptom, original_));
      left.runs = std::ssize(runs_with(original_, symptom));
      left.example = example_of(experiments_, symptom, calm, "example-1.toml", true, advice_.files);
    }
    return advice_.complete;
  }

  /// Harm that the first seeds show too is left to them: they verify a fix under more kinds of faults.
  void search_under_single_faults() {
    const auto runs = matrix_.emplace(matrix_experiments_, request_.first_seed).runs({});
    single_.insert(single_.end(), runs.begin(), runs.end());
    // Scripted faults are the user's question, and the matrix then only informs.
    if (!advice_.random_faults) return;

    experiments_.announce("hunting");
    experiments_.limit_runs(request_.most_runs - 2 * request_.seeds);
    const auto drawn = experiments_.hunt({}, request_.first_seed,
                                         request_.seeds / (request_.samples_adaptively ? 8 : 1));
    // Other harm of those runs may only follow from it, such as a stale row from a lost commit.
    auto only_here = runs;
    std::erase_if(only_here, [&](const Observation* run) {
      return std::ranges::any_of(run->symptoms, [&](const Symptom& each) {
        return is_harm(each) && !runs_with(drawn, each).empty();
      });
    });
    leave_to_fixes_of(drawn, only_here);
    std::ranges::move(fixer_.fix_scripted(early_sets_, only_here, is_harm),
                      std::back_inserter(early_));
  }

  /// Removes the runs that the usual fixes of the seeds' harms also cure. A fix for those runs
  /// would come first, and could end a worse harm without naming it.
  void leave_to_fixes_of(const Sample& drawn, Sample& runs) {
    if (std::ranges::none_of(symptoms_in(runs), is_harm)) return;
    auto sets = early_sets_;
    for (const auto& symptom : symptoms_in(drawn)) {
      const auto remedies = fixer_.remedies(early_sets_, symptom);
      if (!is_harm(symptom) || remedies.empty()) continue;
      for (const auto& change : remedies.front().changes) sets.push_back(change.set);
    }
    const auto cured = sets == early_sets_ ? Sample() : matrix_->runs(sets);
    if (cured.empty()) return;
    std::erase_if(runs, [&](const Observation* run) {
      return std::ranges::none_of(run->symptoms, [&](const Symptom& each) {
        return is_harm(each) && !runs_with(cured, each).empty();
      });
    });
  }

  /// False if the answer is not clear. The search on all seeds then reuses these runs.
  bool search_on_few_seeds() {
    first_runs_ = hunt_new_seeds(request_.seeds / 8);
    start_over();
    search();
    if (!fixer_.has_close_call()) search_rare_harms();
    return !fixer_.has_close_call() && holds_on_fresh_seeds();
  }

  void search_on_all_seeds() {
    fixer_.forget_attempts();
    used_seeds_ = 0;
    fixed_ = {};
    first_runs_ = hunt_new_seeds(request_.seeds);
    do {
      start_over();
      search();
    } while (!holds_on_fresh_seeds());
  }

  Sample hunt_new_seeds(std::int64_t count) {
    const auto first = request_.first_seed +
                       std::exchange(used_seeds_, used_seeds_ + static_cast<std::uint64_t>(count));
    return experiments_.hunt(fixed_.sets, first, count);
  }

  /// The other seeds run once, with the fixes so far. They stay fresh unless they lead to another fix.
  void search_rare_harms() {
    constexpr std::size_t enough = 4;  // runs with one harm, as a last resort needs them
    experiments_.announce("hunting for rare harm");
    auto wider = hunt_new_seeds(request_.seeds - std::ssize(first_runs_));
    auto narrow = fixed_.sample;
    for (const auto& symptom : symptoms_in(wider)) {
      const auto remedies = fixer_.remedies(fixed_.sets, symptom);
      const auto wanted = remedies.empty() || remedies.front().changes.empty()
                              ? (is_waiting(symptom) ? 0U : 1U)
                              : enough;
      for (const auto* seen : runs_with(wider, symptom)) {
        if (runs_with(fixed_.sample, symptom).size() < wanted && !contains(fixed_.sample, seen))
          fixed_.sample.push_back(seen);
      }
    }
    const auto known = advice_.fixes.size();
    search();
    if (advice_.fixes.size() > known) {
      original_ = experiments_.hunt({}, fixed_.sample);
      for (const auto* seen : std::span(fixed_.sample).subspan(narrow.size()))
        advice_.added_seeds.push_back(seen->run.seed);
      return;
    }
    fixed_.sample = std::move(narrow);
    fresh_ = std::move(wider);
    if (known > 0) return;
    // Without a fix nothing is verified, and all runs so far are of the scenario as it is.
    fresh_.clear();
    if (auto all = experiments_.hunt({}, request_.first_seed, request_.seeds); !all.empty())
      original_ = fixed_.sample = std::move(all);
  }

  void start_over() {
    original_ = first_runs_;
    advice_.added_seeds.clear();
    fixed_ = {early_sets_, early_.empty() ? original_ : experiments_.hunt(early_sets_, original_)};
    advice_.fixes.clear();
    failing_.clear();
    fresh_.clear();
    for (const auto& found : early_) add(found);
  }

  void search() {
    experiments_.limit_runs(request_.most_runs - request_.seeds);  // the rest is for fresh seeds
    while (auto found = fixer_.fix_one(fixed_, [](const Symptom&) { return true; }))
      add(std::move(*found));
    advice_.complete = !experiments_.is_stopped();
    experiments_.limit_runs(request_.most_runs);
  }

  void add(FoundFix found) {
    advice_.fixes.push_back(std::move(found.fix));
    failing_.push_back(std::move(found.failing));
  }

  /// Otherwise one fix is rejected. The seeds that decided this are not fresh any more.
  bool holds_on_fresh_seeds() {
    if (advice_.fixes.empty()) return true;
    experiments_.announce("verifying on fresh seeds");
    if (fresh_.empty()) fresh_ = hunt_new_seeds(std::ssize(first_runs_));
    if (fresh_.empty()) {
      start_over();
      advice_.complete = false;
    }
    for (auto& fix : advice_.fixes) {
      const auto runs = std::ssize(runs_with(fresh_, fix.symptom));
      fix.runs.fresh = runs;
      const bool is_early = &fix < advice_.fixes.data() + early_.size();  // and verified already
      if (is_early || runs * 2 * fix.seeds <= fix.runs.before * std::ssize(fresh_)) continue;
      fixer_.attempts(fix.symptom)
          .reject(fix.changes, format("it still happens in {} of {} fresh runs, was {} of {}", runs,
                                      fresh_.size(), fix.runs.before, fix.seeds));
      return false;
    }
    return true;
  }

  Sample final_runs() const {
    auto runs = fixed_.sample;
    runs.insert(runs.end(), fresh_.begin(), fresh_.end());
    return runs;
  }

  /// The search ignores an outage that only waits for a fault to end, but `run` reports it.
  void count_waiting(const Sample& after) {
    static constexpr auto outage = report::HarmKind::outage;
    const auto count = [](const Sample& sample) -> std::int64_t {
      return std::ranges::count_if(sample, [](const Observation* seen) {
        return std::ranges::count(seen->symptoms, outage, &Symptom::kind) > 0;
      });
    };
    Frequency runs{outage, count(original_), count(after)};
    if (!fresh_.empty()) runs.fresh = count(fresh_);
    if (runs.before + runs.after + runs.fresh.value_or(0) == 0) return;
    std::erase_if(advice_.harms, [](const Frequency& each) { return each.kind == outage; });
    advice_.harms.insert(std::ranges::upper_bound(advice_.harms, outage, {}, &Frequency::kind),
                         runs);
  }

  void sum_up() {
    const auto runs = final_runs();
    advice_.fresh_seeds = std::ssize(fresh_);
    advice_.harms = effects_of(original_, runs);
    const auto same_faults = experiments_.repeat(fixed_.sets, original_);
    for (auto& harm : advice_.harms) {
      harm.after = runs_with_kind(same_faults.empty() ? fixed_.sample : same_faults, harm.kind);
      if (!fresh_.empty()) harm.fresh = runs_with_kind(fresh_, harm.kind);
    }
    left_ = runs;
    if (matrix_ && advice_.random_faults)
      std::ranges::copy(matrix_->runs(fixed_.sets), std::back_inserter(left_));
    for (const auto& symptom : symptoms_in(left_)) {
      const auto hits = std::ssize(runs_with(runs, symptom));
      if (hits == 0 ? is_harm(symptom) : !is_waiting(symptom))
        advice_.remaining.emplace_back(remainder_of(symptom, runs_with(left_, symptom))).runs =
            hits;
    }
    if (runs_with_kind(runs, report::HarmKind::unjudged) == std::ssize(runs))
      advice_.complete = false;
    for (const auto* seen : runs) {
      for (const auto& line : seen->run.not_checked) {
        if (!contains(advice_.not_checked, line)) advice_.not_checked.push_back(line);
      }
    }
    count_waiting(same_faults.empty() ? fixed_.sample : same_faults);
    if (fresh_.empty()) return;
    advice_.first_fresh_seed = fresh_.front()->run.seed;
    advice_.verify = format("{} hunt {} --seeds {}..{}", shell_quoted(scenario_.catalog->program()),
                            shell_quoted(scenario_.asked_for), fresh_.front()->run.seed,
                            fresh_.back()->run.seed);
    advice_.verify += programs_flag(scenario_.document);
    for (const auto& set : experiments_.configuration(fixed_.sets)->sets)
      advice_.verify += " --set " + shell_quoted(set);
  }

  Remainder remainder_of(const Symptom& symptom, const Sample& failing) {
    const auto& fixed = *experiments_.configuration(fixed_.sets);
    auto& attempts = fixer_.attempts(symptom);
    for (const auto& remedy : fixer_.remedies(fixed_.sets, symptom)) {
      if (remedy.changes.empty()) {
        attempts.note(remedy.note);
      } else if (runs_with(fixed_.sample, symptom).empty() && !runs_with(fresh_, symptom).empty()) {
        attempts.note("Only fresh seeds show it; use more --seeds to search for a fix.");
      } else if (!advice_.complete && advice_.stopped_by.empty()) {
        attempts.note("The budget ended the search for a fix; raise --runs.");
      }
    }
    // A violation names no cause, but it may quote a harm of its run that does.
    for (const auto& harm : symptoms_in({failing.front()})) {
      if (symptom.kind != report::HarmKind::violation || harm.kind == symptom.kind ||
          harm.why.empty() || symptom.why.find(harm.why) == std::string::npos)
        continue;
      for (const auto& remedy : fixer_.remedies(fixed_.sets, harm)) {
        if (remedy.changes.empty()) attempts.note(remedy.note);
      }
    }
    if (attempts.notes.empty() && symptom.kind != report::HarmKind::unjudged)
      attempts.note("No setting was tried against it; more --seeds or --runs may find one.");
    const auto seed = failing.front()->run.seed;
    return {symptom,           std::ssize(failing),
            attempts.notes,    command_for(fixed, seed, strategy_for(fixed, seed)),
            std::nullopt,      attempts.rejections,
            attempts.postponed};
  }

  void add_prices_without_faults() {
    if (advice_.fixes.empty()) return;
    experiments_.announce("measuring the cost without faults");
    Sets sets;
    auto before = experiments_.run_without_faults(sets, request_.first_seed);
    for (auto& fix : advice_.fixes) {
      for (const auto& change : fix.changes) sets.push_back(change.set);
      auto after = experiments_.run_without_faults(sets, request_.first_seed);
      fix.prices_without_faults = prices_of(std::exchange(before, after), after);
    }
  }

  void add_examples() {
    experiments_.announce("writing examples");
    int number = 1;
    const auto example = [&](const Symptom& symptom, const Sample& failing) {
      auto made = example_of(experiments_, symptom, failing, format("example-{}.toml", number),
                             request_.shrinks_examples, advice_.files);
      if (made) ++number;
      return made;
    };
    for (std::size_t at = 0; at < failing_.size(); ++at) {
      auto& fix = advice_.fixes[at];
      if (advice_.random_faults)
        std::ranges::copy(runs_with(single_, fix.symptom), std::back_inserter(failing_[at]));
      fix.example = example(fix.symptom, failing_[at]);
      if (fix.example && !is_traced(fix.symptom))
        fix.example->evidence = report::CauseEvidence::tested;  // by the fix
    }
    for (auto& left : advice_.remaining) {
      // Removing a fault leaves such a run without a verdict for another reason.
      if (left.symptom.kind != report::HarmKind::unjudged)
        left.example = example(left.symptom, runs_with(left_, left.symptom));
    }
  }

  /// Runs hide their own; an example or a changed URL may still have one.
  void hide_passwords() {
    const auto secrets = secrets_of(scenario_.document);
    // People attach examples to pull requests. The stars then serve as the password.
    for (auto& [name, content] : advice_.files) content = secrets.hide(content);
    const auto hide_in = [&secrets](std::vector<SettingChange>& changes) {
      for (auto& change : changes) {
        for (auto* text : {&change.set, &change.setting, &change.was, &change.written})
          *text = secrets.hide(*text);
      }
    };
    for (auto& fix : advice_.fixes) hide_in(fix.changes);
    for (auto& left : advice_.remaining) {
      if (left.postponed) hide_in(left.postponed->changes);
      for (auto& note : left.notes) note = secrets.hide(note);
      for (auto& note : left.rejections) note = secrets.hide(note);
    }
  }

  const Scenario& scenario_;
  const Request& request_;
  Experiments experiments_;
  Experiments matrix_experiments_;  // outside the budget
  Fixer fixer_;
  std::optional<Matrix> matrix_;
  bool has_finding_ = false;
  Advice advice_;
  std::uint64_t used_seeds_ = 0;
  Sample first_runs_;
  Sample original_;  // those, and the added seeds
  Baseline fixed_;
  Sample fresh_;
  std::vector<Sample> failing_;  // for each fix
  Sample single_;                // the unchanged scenario without faults, and under single ones
  std::vector<FoundFix> early_;  // for the harm of those runs
  Sets early_sets_;
  Sample left_;  // all runs with all fixes
};

}  // namespace

Result<Advice> advise(const Scenario& scenario, const Request& request) {
  return Adviser(scenario, request).run();
}

}  // namespace logquake::scenario::advice
