#include "harness/advise/advise.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "harness/advise/evidence.h"
#include "harness/advise/example.h"
#include "harness/advise/fix_search.h"
#include "harness/advise/patch.h"
#include "harness/advise/symptoms.h"
#include "harness/document/document_secrets.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/program_tables.h"
#include "reports/judge/judge.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

std::string identity_of(const Symptom& symptom) {
  return format("{}/{}/{}", symptom.kind, symptom.stage, symptom.cause);
}

class Adviser {
 public:
  Adviser(const Scenario& scenario, const Request& request)
      : scenario_(scenario),
        request_(request),
        experiments_(scenario, request.jobs, request.progress) {
    experiments_.limit_memory(request.memory_bytes);
    experiments_.use_log(request.log);
    advice_.logquake = version();
    advice_.scenario = scenario.asked_for;
    advice_.first_seed = advice_.first_fresh_seed = request.first_seed;
    advice_.pipeline = pipeline_of(scenario);
    advice_.covers = covers_of(scenario);
    advice_.random_faults = !scenario.mix.families.empty();
  }

  Result<Advice> run() && {
    experiments_.limit_runs(request_.most_runs);
    experiments_.announce("hunting");
    if (!fails_without_faults()) {
      if (!request_.samples_adaptively || !search_on_few_seeds()) search_on_all_seeds();
      sum_up();
      add_prices_without_faults();
      add_examples();
    }
    advice_.seeds = std::ssize(original_);
    advice_.flows = flows_in(original_);
    advice_.patch = patch_of(advice_, secrets_of(scenario_.document));
    if (experiments_.is_interrupted())
      return Error{ErrorCode::timed_out, format("interrupted after {} runs", experiments_.runs())};
    advice_.runs = experiments_.runs();
    advice_.configurations = experiments_.configurations();
    hide_passwords();
    return std::move(advice_);
  }

 private:
  /// For example a task that fails at its first record. No change could be verified then.
  bool fails_without_faults() {
    original_ = experiments_.hunt({}, request_.first_seed, 2);
    if (runs_with_kind(original_, "unjudged") + runs_with_kind(original_, "violation") == 0)
      return false;
    const auto calm = experiments_.run_without_faults({}, request_.first_seed);
    const bool is_stuck =
        std::ranges::any_of(flows_in(calm), [](const auto& flow) { return flow.pending > 0; });
    for (const auto& symptom : symptoms_in(calm)) {
      if (!advice_.complete ||
          (symptom.kind != "unjudged" && symptom.cause != report::dead_link_checker &&
           (symptom.kind != "violation" || !is_stuck)))
        continue;
      advice_.stopped_by = symptom.why;
      advice_.complete = false;
      advice_.harms = effects_of(original_, original_);
    }
    return !advice_.complete;
  }

  /// False if the answer is not clear. The search on all seeds then reuses these runs.
  bool search_on_few_seeds() {
    const auto is_clear = [this] {
      return std::ranges::none_of(attempts_,
                                  [](const auto& each) { return each.second.has_close_call; });
    };
    first_runs_ = hunt_new_seeds(request_.seeds / 8);
    start_over();
    search();
    if (is_clear()) search_rare_harms();
    return is_clear() && holds_on_fresh_seeds();
  }

  void search_on_all_seeds() {
    attempts_.clear();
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
    const auto& fixed = *experiments_.configuration(fixed_.sets);
    for (const auto& symptom : symptoms_in(wider)) {
      const auto remedies = fixed.kit->remedies(fixed.document, symptom);
      const auto wanted = remedies.empty() || remedies.front().changes.empty() ? 1 : enough;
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
    fixed_ = {{}, original_};
    advice_.fixes.clear();
    failing_.clear();
    fresh_.clear();
  }

  void search() {
    experiments_.limit_runs(request_.most_runs - request_.seeds);  // the rest is for fresh seeds
    while (fix_one(false) || fix_one(true)) {
    }
    advice_.complete = !experiments_.is_stopped();
    experiments_.limit_runs(request_.most_runs);
  }

  bool fix_one(bool takes_last_resorts) {
    for (const auto& symptom : symptoms_in(fixed_.sample)) {
      auto failing = runs_with(fixed_.sample, symptom);
      auto fix = FixSearch(experiments_, fixed_, symptom, attempts_[identity_of(symptom)],
                           takes_last_resorts)
                     .run();
      if (!fix) continue;
      advice_.fixes.push_back(std::move(*fix));
      failing_.push_back(std::move(failing));
      return true;
    }
    return false;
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
      if (runs * 2 * fix.seeds <= fix.runs.before * std::ssize(fresh_)) continue;
      attempts_[identity_of(fix.symptom)].reject(
          fix.changes, format("it still happens in {} of {} fresh runs, was {} of {}", runs,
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

  void sum_up() {
    const auto runs = final_runs();
    advice_.fresh_seeds = std::ssize(fresh_);
    advice_.harms = effects_of(original_, runs);
    for (auto& harm : advice_.harms) {
      harm.after = runs_with_kind(fixed_.sample, harm.kind);
      if (!fresh_.empty()) harm.fresh = runs_with_kind(fresh_, harm.kind);
    }
    for (const auto& symptom : symptoms_in(runs))
      advice_.remaining.push_back(remainder_of(symptom, runs_with(runs, symptom)));
    if (runs_with_kind(runs, "unjudged") == std::ssize(runs)) advice_.complete = false;
    for (const auto* seen : runs) {
      for (const auto& line : seen->run.not_checked) {
        if (!contains(advice_.not_checked, line)) advice_.not_checked.push_back(line);
      }
    }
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
    auto& attempts = attempts_[identity_of(symptom)];
    for (const auto& remedy : fixed.kit->remedies(fixed.document, symptom)) {
      if (remedy.changes.empty()) {
        attempts.note(remedy.note);
      } else if (runs_with(fixed_.sample, symptom).empty()) {
        attempts.note("Only fresh seeds show it; use more --seeds to search for a fix.");
      } else if (!advice_.complete) {
        attempts.note("The budget ended the search for a fix; raise --runs.");
      }
    }
    // A violation names no cause, but it may quote a harm of its run that does.
    for (const auto& harm : symptoms_in({failing.front()})) {
      if (symptom.kind != "violation" || harm.kind == symptom.kind || harm.why.empty() ||
          symptom.why.find(harm.why) == std::string::npos)
        continue;
      for (const auto& remedy : fixed.kit->remedies(fixed.document, harm)) {
        if (remedy.changes.empty()) attempts.note(remedy.note);
      }
    }
    if (attempts.notes.empty() && symptom.kind != "unjudged")
      attempts.note("logquake knows no further setting for this.");
    const auto seed = failing.front()->run.seed;
    return {symptom, std::ssize(failing), attempts.notes,
            command_for(fixed, seed, strategy_for(fixed, seed))};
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
    experiments_.announce("shrinking examples");
    int number = 1;
    const auto example = [&](const Symptom& symptom, const Sample& failing) {
      auto made = example_of(experiments_, symptom, failing, format("example-{}.toml", number),
                             advice_.files);
      if (made) ++number;
      return made;
    };
    for (std::size_t at = 0; at < failing_.size(); ++at)
      advice_.fixes[at].example = example(advice_.fixes[at].symptom, failing_[at]);
    for (auto& left : advice_.remaining) {
      // Removing a fault leaves such a run without a verdict for another reason.
      if (left.symptom.kind != "unjudged")
        left.example = example(left.symptom, runs_with(final_runs(), left.symptom));
    }
  }

  /// Runs hide their own; an example or a changed URL may still have one.
  void hide_passwords() {
    const auto secrets = secrets_of(scenario_.document);
    // People attach examples to pull requests. The stars then serve as the password.
    for (auto& [name, content] : advice_.files) content = secrets.hide(content);
    for (auto& fix : advice_.fixes) {
      for (auto& change : fix.changes) {
        for (auto* text : {&change.set, &change.setting, &change.was, &change.written})
          *text = secrets.hide(*text);
      }
    }
    for (auto& left : advice_.remaining) {
      for (auto& note : left.notes) note = secrets.hide(note);
    }
  }

  const Scenario& scenario_;
  const Request& request_;
  Experiments experiments_;
  Advice advice_;
  std::uint64_t used_seeds_ = 0;
  Sample first_runs_;
  Sample original_;  // those, and the added seeds
  Baseline fixed_;
  Sample fresh_;
  std::vector<Sample> failing_;  // for each fix
  std::map<std::string, Attempts> attempts_;
};

}  // namespace

Result<Advice> advise(const Scenario& scenario, const Request& request) {
  return Adviser(scenario, request).run();
}

}  // namespace logquake::scenario::advice
