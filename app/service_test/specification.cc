#include "app/service_test/specification.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "app/service_test/input_search.h"
#include "app/service_test/learning/known_inputs.h"
#include "app/service_test/learning/learning.h"
#include "app/service_test/learning/merging.h"
#include "app/service_test/markers.h"
#include "app/service_test/start_up.h"
#include "commands/cli/interruption.h"
#include "harness/document/patterns.h"
#include "reports/plain_text.h"
#include "reports/secrets/secret_scan.h"
#include "scenarios/effects/plan/effect_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

using PlaceKind = report::EffectPlace::Kind;

constexpr Duration learning_interval = 1100ms;

Trial trial_of(const Workbench& bench, const Input& input, Duration every, std::int64_t rounds) {
  Trial trial{{.inputs = bench.file.plan.inputs, .every = every, .rounds = rounds}};
  std::erase_if(trial.plan.inputs, [](const Input& each) { return !each.is_setup; });
  trial.plan.inputs.push_back(input);
  return trial;
}

/// What two runs without faults have shown of one kind of input.
struct Lesson {
  std::vector<Effect> effects{};
  Observation plain{};
  std::vector<std::pair<Trial, TrialResult>> violations{};
  std::string problem{};  // why nothing was learnt
};

std::string problem_of(const TrialResult& run) {
  const auto& sent = run.observation.sent;
  if (!run.observation.failed_setup.empty())
    return "the seed data cannot be added: " + run.observation.failed_setup;
  const auto& prepared = run.observation.prepared;
  for (const auto& each : run.doubt.empty() ? prepared : std::vector<effects::Preparation>()) {
    if (each.failure.empty()) continue;
    return format(
        "its preparation fails: {}{}", report::clipped(report::readable(each.failure), 400),
        each.number == prepared.front().number ? "" : format("\n{}", one_for_each_marker));
  }
  const auto accepted = std::ranges::count_if(
      sent, [](const auto& each) { return each.is_judged && each.is_acknowledged; });
  if (run.doubt.empty() && accepted >= 4) return {};
  if (!run.doubt.empty() || !run.violation.empty() || sent.empty())
    return run.doubt + run.violation;
  const auto response = report::clipped(report::readable(sent.back().response), 400);
  return sent.back().status == 0 ? response : format("HTTP {} {}", sent.back().status, response);
}

Lesson learn_by_running(Workbench& bench, Input input) {
  input.effects.clear();
  const auto what = "learning the effects of " + input.title();
  Lesson lesson;
  const auto observe = [&](const Trial& trial) {
    auto run = run_with_repairs(bench, trial, what);
    lesson.problem = problem_of(run);
    if (!run.checker.empty()) lesson.violations.emplace_back(trial, run);
    return std::move(run.observation);
  };
  lesson.plain = observe(trial_of(bench, input, learning_interval, 8));
  if (!lesson.problem.empty() || lesson.plain.sent.empty()) return lesson;
  auto varied = trial_of(bench, input, 500ms, 11);
  varied.plan.is_varied = true;
  varied.seed = 2;
  const auto second = observe(varied);
  if (!lesson.problem.empty()) return lesson;
  lesson.effects = learn_effects(input, lesson.plain, second);
  // To the earlier clock of that run, a date in the sample may be in the future, and refused.
  if (const auto optional = std::ranges::count_if(lesson.effects, &Effect::is_optional);
      optional > 0) {
    varied.has_earlier_clock = false;
    auto again = learn_effects(input, lesson.plain, bench.run({varied}, what).front().observation);
    if (!again.empty() && std::ranges::count_if(again, &Effect::is_optional) < optional)
      lesson.effects = std::move(again);
  }
  // The effects file is committed.
  const auto hide = bench.masking();
  for (auto& effect : lesson.effects)
    replace_by_digests(effect, [&hide](const std::string& field, const std::string& value) {
      return report::is_secret_name(field) || hide(value) != report::readable(value);
    });
  return lesson;
}

LearntInput with_reference(const Workbench& bench, const Input& input, Lesson lesson) {
  auto trial = trial_of(bench, input, 1s, 3);
  trial.plan.accepted = bench.file.plan.accepted;
  trial.plan.is_strict = true;
  // Later inputs may have queued behind a slow handler.
  const auto first = std::ranges::find_if(lesson.plain.sent, &effects::SentInput::is_judged);
  space_inputs(latency_of(input, *first, lesson.plain), lesson.plain.first_input, trial);
  return {input, std::move(trial), std::move(lesson.violations)};
}

void merge_into(Input& input, const Lesson& lesson, bool relearns, TestResult& result) {
  auto merged = merge_effects(input, lesson.effects, lesson.plain, relearns);
  for (const auto& effect :
       relearns || input.effects.empty() ? std::vector<Effect>() : merged.added)
    result.remarks.push_back(
        format("each {} {}; the effects file lacks some of this, and --learn saves it",
               input.title(), sentence_of(effect)));
  for (const auto& effect : merged.dropped)
    result.remarks.push_back(
        format("--learn removed this effect, which the service lacks: each {} {}", input.title(),
               sentence_of(effect)));
  input.effects = std::move(merged.all);
}

bool is_idle_program(const Effect& effect) {
  return effect.place.kind == PlaceKind::program && effect.gap != effects::Gap::none;
}

/// Consumers that fetch a record and leave no effect. That is a filter if another input has one there.
class IdleConsumers {
 public:
  void add(const Input& input, const Observation& observation, const Value& scenario) {
    for (const auto& [name, program] : observation.programs) {
      const auto idle = std::ranges::find_if(input.effects, [&, &own = name](const Effect& each) {
        return is_idle_program(each) && each.place.name == own;
      });
      const auto fetches = [&, &own = name](const Step& each) {
        return each.kind == Step::Kind::fetch && each.program == own;
      };
      if (idle == input.effects.end()) {
        if (std::ranges::any_of(observation.steps, fetches)) tested_.insert(name);
        continue;
      }
      const auto errors = errors_of(name, observation, observation.first_input);
      const bool misses_rows = idle->gap == effects::Gap::no_row_hit;
      advice_.emplace(
          name, misses_rows
                    ? advice_to_prepare(input, observation.stores.at(name).missed_table, scenario)
                    : "Give it an input with --sample or --input, and the data that it needs with "
                      "--seed-data or --prepare.");
      idle_.emplace(name,
                    format("program {} is not tested by {} from {}: {}{}", name, input.title(),
                           input.sample.origin.empty() ? "the effects file" : input.sample.origin,
                           gap_text(*idle), errors.empty() ? "" : "; " + errors));
    }
  }

  void report(TestResult& result) const {
    for (const auto& [name, line] : idle_) {
      if (tested_.contains(name)) {
        add_once(result.not_checked, line);
      } else {
        add_once(result.doubts,
                 format("{}\n{}\nIf it is meant to do so little, delete its `why` in {}.", line,
                        advice_.at(name), result.effects_file));
      }
    }
  }

 private:
  std::set<std::string> tested_;
  std::multimap<std::string, std::string> idle_;
  std::map<std::string, std::string> advice_;
};

/// What the run without faults leaves unchecked or in doubt.
void report_gaps(const Input& input, const Observation& observation, TestResult& result) {
  for (const auto& effect : input.effects) {
    const auto& [kind, name] = effect.place;
    if (is_idle_program(effect)) continue;
    for (const auto& line : unchecked_lines(effect)) add_once(result.not_checked, line);
    if (kind == PlaceKind::log && effect.is_checked())
      add_once(
          result.not_checked,
          format("state in memory or in files: only the log {} shows that a record was handled",
                 name));
  }
  for (const auto& [name, program] : observation.programs) {
    for (const auto& file : program.files) {
      if (is_data_file(file)) add_once(result.not_checked, format("the file {} of {}", file, name));
    }
  }
  if (!input.is_checked())
    result.doubts.push_back(format("{} has no effect that can be checked", input.title()));
  const auto is_owed = [](const Effect& each) { return each.is_checked() && !each.is_optional; };
  if (input.is_checked() && std::ranges::none_of(input.effects, is_owed))
    result.doubts.push_back(
        format("{} has an effect only sometimes, so no loss can be seen\n{}", input.title(),
               input.preparation.empty() ? "Give a sample that always has one, with --sample."
                                         : one_for_each_marker));
}

/// A call to the internet that follows each input is a part of its work, unless the owner tolerates it.
void doubt_failing_calls(const Workbench& bench, const Input& input, const Observation& observation,
                         TestResult& result) {
  for (const auto& program : effects::tables_at(bench.scenario().document, "program")) {
    const auto name = effects::text_at(program, "name");
    const auto seen = observation.programs.find(name);
    if (seen == observation.programs.end()) continue;
    for (const auto& [host, times] : seen->second.missed_hosts) {
      const auto is_followed = [&times](const effects::SentInput& sent) {
        const auto next = std::ranges::lower_bound(times, sent.at);
        return !sent.is_judged || (next != times.end() && *next < sent.at + learning_interval);
      };
      const auto names_it = [&host](const Value& each) { return each.text().contains(host); };
      if (!contains(host, '.') || !std::ranges::all_of(observation.sent, is_followed) ||
          std::ranges::any_of(effects::tables_at(program, "tolerate"), names_it))
        continue;
      add_once(result.doubts,
               format("{} calls {} for each {}, and that call always fails here\nGive it a "
                      "[[stub]] under `hosts`. If the call is no part of the work, add tolerate = "
                      "[\"{}\"] to its [[program]].",
                      name, host, input.title(), host));
    }
  }
}

void report_unreached(const Workbench& bench, const std::vector<std::string>& reached,
                      TestResult& result) {
  std::vector<std::string> lines;
  for (const auto& consumer : bench.file.plan.consumers) {
    if (!contains(reached, consumer))
      lines.push_back(format("what {}: no input reaches it; give one with --sample",
                             config::replaced(consumer, ":", " does with topic ")));
  }
  const auto is_reached = [&reached](const auto& consumer) { return contains(reached, consumer); };
  if (!lines.empty() && std::ranges::none_of(bench.file.plan.consumers, is_reached)) {
    result.doubts.push_back("it is not known " + lines.front());
    lines.erase(lines.begin());
  }
  result.not_checked.insert(result.not_checked.end(), lines.begin(), lines.end());
  for (const auto& program : effects::tables_at(bench.scenario().document, "program")) {
    const auto name = effects::text_at(program, "name");
    const auto is_its = [&name](const std::string& each) { return each.starts_with(name + ":"); };
    if (!effects::is_spared(program) && std::ranges::none_of(reached, is_its) &&
        std::ranges::none_of(bench.file.plan.consumers, is_its))
      result.not_checked.push_back(unreached_program_text(name));
  }
}

/// Whether the second message changes an item of the first, instead of adding one or being refused.
bool is_update_of(const Input& twice, const Input& once) {
  return std::ranges::any_of(twice.effects, [&once](const Effect& effect) {
    const auto single = std::ranges::find(once.effects, effect.place, &Effect::place);
    return effect.is_checked() && single != once.effects.end() && single->count == effect.count &&
           single->earlier != effect.earlier && !effect.earlier.empty();
  });
}

/// The input followed by a second message for the same marker, if that is an update.
std::optional<LearntInput> learn_update(Workbench& bench, const Input& input) {
  Input twice{input.sample, updated_body(input.sample)};
  twice.preparation = input.preparation;
  const auto is_stored = [](const Effect& each) {
    const auto kind = each.place.kind;
    return each.is_own() && each.is_checked() && each.prepared == Effect::Prepared::no &&
           kind != PlaceKind::topic && kind != PlaceKind::stub && kind != PlaceKind::log;
  };
  if (twice.update.empty() || std::ranges::none_of(input.effects, is_stored)) return std::nullopt;
  auto lesson = learn_by_running(bench, twice);
  twice.effects = lesson.effects;
  if (!is_update_of(twice, input)) return std::nullopt;
  return with_reference(bench, twice, std::move(lesson));
}

void report_notes(const Input& input, TestResult& result) {
  auto samples = input.preparation;
  samples.push_back(input.sample);
  for (const auto& sample : samples) {
    if (config::has_match(
            format("{} {} {} {}", sample.path, sample.key, sample.body, sample.command),
            R"((?i)\d\$?\{?marker\b|\{marker\}\d)"))
      add_once(result.remarks,
               format("{}: a marker next to a digit is not recognised; put a letter between them",
                      sample.title()));
    if (!sample.notes.empty())
      add_once(result.remarks,
               format("{} from {}: {}", sample.title(), sample.origin, joined(sample.notes, "; ")));
  }
}

/// Whether the inputs are new, or have new commands.
bool update_inputs(Workbench& bench, const GivenInputs& given, bool relearns, TestResult& result) {
  auto& inputs = bench.file.plan.inputs;
  if (!inputs.empty() && !given.replaces_inputs()) {
    if (!lacks_commands(inputs, given)) return false;
    put_commands(given, run_with_repairs(bench, {}, "starting the programs").observation, inputs);
    return true;
  }
  auto known = inputs;
  auto found = find_inputs(bench, given);
  inputs = joined_inputs(std::move(known), std::move(found.inputs), relearns, result.remarks);
  if (!found.problem.empty()) result.doubts.push_back(found.problem);
  if (inputs.empty()) return true;
  result.not_checked = std::move(found.left_out);
  result.has_unused_sample = !found.unused.empty();
  for (const auto& each : found.unused) result.doubts.push_back("a sample was not used: " + each);
  for (const auto& input : inputs) report_notes(input, result);
  return true;
}

}  // namespace

void space_inputs(Duration latency, Duration first_input, Trial& reference) {
  constexpr Duration auto_commit = 6s;
  reference.plan.every = auto_commit + std::chrono::floor<std::chrono::seconds>(latency * 3 / 2);
  reference.length = first_input + reference.plan.rounds * reference.plan.every;
}

std::vector<LearntInput> specify(Workbench& bench, const GivenInputs& given, bool relearns,
                                 TestResult& result) {
  auto& inputs = bench.file.plan.inputs;
  const bool is_new = update_inputs(bench, given, relearns, result);
  std::vector<LearntInput> all;
  std::vector<std::string> reached;
  std::vector<Input> updates;
  IdleConsumers idle;
  for (auto& input : inputs) {
    if (input.is_setup) continue;
    auto lesson = learn_by_running(bench, input);
    if (!lesson.problem.empty() || lesson.plain.sent.empty()) {
      result.doubts.push_back(
          Interruption::has_come()
              ? "interrupted"
              : format("{} does not work without faults: {}", input.title(), lesson.problem));
      continue;
    }
    merge_into(input, lesson, relearns, result);
    report_gaps(input, lesson.plain, result);
    doubt_failing_calls(bench, input, lesson.plain, result);
    idle.add(input, lesson.plain, bench.document());
    for (const auto& step : lesson.plain.steps)
      add_once(reached,
               format("{}:{}", step.program, step.kind == Step::Kind::fetch ? step.topic : ""));
    all.push_back(with_reference(bench, input, std::move(lesson)));
    const bool has_update = std::ranges::any_of(inputs, [&input](const Input& each) {
      return !each.update.empty() && has_same_sample(each, input);
    });
    if (auto update = is_new && !has_update ? learn_update(bench, input) : std::nullopt) {
      updates.push_back(update->input);
      for (const auto& effect : update->input.effects) {
        for (const auto& line : unchecked_lines(effect)) add_once(result.not_checked, line);
      }
      all.push_back(std::move(*update));
    }
  }
  std::ranges::move(updates, std::back_inserter(inputs));
  idle.report(result);
  if (!all.empty()) report_unreached(bench, reached, result);
  return all;
}

}  // namespace logquake::scenario::service_test
