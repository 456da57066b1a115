#include "harness/steps/stepped_run.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "harness/document/document_secrets.h"
#include "harness/run/concrete.h"
#include "harness/run/open_run.h"
#include "harness/run/report_secrets.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/fault_words.h"
#include "harness/scenario/first_start.h"
#include "harness/steps/attack_schedule.h"
#include "harness/steps/live_verdict.h"
#include "harness/steps/open_reads.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

// With nothing left that a seed picks, so that live run and replay read the same document.
Result<Value> stepped_document_of(const Scenario& scenario, const SteppedRunOptions& options) {
  if (scenario.journal) {
    return Error{
        ErrorCode::invalid_argument,
        format("{} is a recorded session of `serve`, and takes no steps", scenario.asked_for)};
  }
  auto own = for_seed(scenario, options.seed);
  if (!own) return own.error();
  auto document = std::move(own->document);
  document.set("name", Value::of_text(scenario.name));
  remove_random_faults(document);
  if (has_steps(document)) return document;  // stored steps keep their times
  document.set(steps_key, Value::of_list({}));
  if (options.settles) settle_by_default(document);
  return document;
}

namespace {

/// The step's words without the values that a generator may have drawn.
std::string kind_of_step(const Step& step) {
  if (step.kind == Step::Kind::fault) return step.words;
  if (step.kind == Step::Kind::wait) return "wait " + step.words;
  auto words = format("{} {}", step.client.verb, step.client.subject);
  if (!step.client.text || step.client.verb == "produce") return words;
  words += ": ";
  bool is_quoted = false;
  for (const char each : *step.client.text) {
    if (each == '\'') is_quoted = !is_quoted;
    if (!is_quoted && each != '\'' && (each < '0' || each > '9')) {
      words += each;
    } else if (words.back() != '?') {
      words += '?';
    }
  }
  return words;
}

Scenario stepped_scenario_of(const Scenario& scenario, const SteppedRunOptions& options) {
  auto document = stepped_document_of(scenario, options);
  if (!document) throw std::invalid_argument(document.error().message);
  Problems problems(scenario.asked_for);
  auto stepped =
      read_scenario(std::move(*document), scenario.asked_for, *scenario.catalog, {}, problems);
  if (!stepped) throw std::invalid_argument(problems.to_text());
  return std::move(*stepped);
}

}  // namespace

class SteppedRun::Driver {
 public:
  Driver(const Scenario& original, SteppedRunOptions given)
      : options(std::move(given)),
        scenario(stepped_scenario_of(original, options)),
        steps(scenario.steps),
        open(scenario, {.seed = options.seed,
                        .watch = options.watch,
                        .invariants = options.invariants,
                        .film = options.film}) {
    open.play();
    open.on_stage([this](Stage& stage, StepPlayer&) {
      now = stage.now();
      auto& simulation = stage.simulation();
      simulation.trace().subscribe(
          [attack = attack_, began = simulation.now() - now](const sim::TraceEvent& event) {
            attack->on_fact(event, event.at - began);
          });
    });
  }

  bool goes_on() const { return !report && open.goes_on(); }

  Result<StepResult> perform(const Step& step) {
    if (step.kind == Step::Kind::attack) return start_attack(step.number);
    if (step.kind == Step::Kind::fault && std::holds_alternative<sim::HealAll>(step.faults.front()))
      attack_->cancel(now);
    has_had_faults_ |= step.kind == Step::Kind::fault;
    if (auto objection = reads.objection_to(step.client); !objection.empty())
      return StepResult{StepStatus::failed, std::move(objection)};
    return on_stage([&](Stage& stage, StepPlayer& player) -> Result<StepResult> {
      const auto earlier = reads.continued_by(step.client);
      const auto is_over = [earlier] { return earlier->status != StepStatus::pending; };
      if (earlier && is_over()) return reads.hand_over(step.client, earlier);
      const auto running = earlier ? StepPlayer::Running{earlier, is_over} : player.begin(step);
      if (!running) return running.error();
      play(earlier ? Step{Step::Kind::advance, step.length} : step, *running, stage, player);
      return reads.hand_over(step.client, running->result);
    });
  }

  /// Only a step with a secret renews them, so that a step's cost does not grow with the run.
  const report::Secrets& secrets_with(std::string_view words, const SteppedRun& run) {
    if (!secrets_ || report::with_hidden_passwords(std::string(words)) != words) {
      auto document = run.document();  // a refused step is not stored
      document.set("refused", Value::of_text(std::string(words)));
      secrets_ = secrets_of(document);
    }
    return *secrets_;
  }

  void keep_working(Duration length) {
    if (attack_->ends_at() > now) return (void)perform({Step::Kind::work, length});
    if (!goes_on()) return;
    open.on_stage([&](Stage& stage, StepPlayer& player) {
      if (!open_work_) open_work_ = *player.begin(steps.emplace_back(Step{Step::Kind::work}));
      player.run(*open_work_, length);
      steps.back().length += stage.now() - now;
      now = stage.now();
    });
  }

  void end_work() {
    if (!std::exchange(open_work_, std::nullopt)) return;
    open.on_stage([&](Stage&, StepPlayer& player) { player.end(steps.back()); });
  }

  /// Attacks never overlap, as in a hunt: together they would defeat any configuration.
  Result<StepResult> start_attack(std::uint64_t number) {
    finish_attack();
    await_recovery();
    return on_stage([&](Stage& stage, StepPlayer& player) -> Result<StepResult> {
      const bool is_first = !std::exchange(has_had_faults_, true) && scenario.plan.steps.empty();
      auto drawn = draw_attack(scenario.setup->targets(), number, is_first);
      std::vector<std::string> faults;
      for (const auto& step : drawn.plan.steps) faults.push_back(words_of_fault(step.what));
      attack_->start(std::move(drawn), now);
      inject_due_faults(stage, player);
      return StepResult{.message = joined(faults, "; ")};
    });
  }

  void finish_attack() {
    attack_->drop_triggers();
    while (goes_on() && attack_->next_due())
      (void)perform({Step::Kind::advance, *attack_->next_due() - now});
  }

  SteppedRunOptions options;
  Scenario scenario;
  std::vector<Step> steps;
  OpenRun open;
  Duration now{};
  std::optional<report::RunReport> report;
  StepOutcomes outcomes;
  OpenReads reads;

 private:
  /// An attack's own estimate can be too short: a broker that restarts within its old ZooKeeper
  /// session cannot register until that has expired.
  void await_recovery() {
    if (attack_->ends_at() > now) (void)perform({Step::Kind::advance, attack_->ends_at() - now});
    // Chosen: three session timeouts. The caller's own faults may last for ever.
    const auto end = now + 1min;
    while (has_had_faults_ && goes_on() && now < end) {
      bool has_recovered = false;
      open.on_stage([&](Stage&, StepPlayer& player) { has_recovered = player.has_recovered(); });
      if (has_recovered) return;
      (void)perform({Step::Kind::advance, 1s});
    }
  }

  Result<StepResult> on_stage(const std::function<Result<StepResult>(Stage&, StepPlayer&)>& act) {
    Result<StepResult> result = StepResult{StepStatus::failed, "the run has ended"};
    end_work();
    if (!goes_on()) return result;
    open.on_stage([&](Stage& stage, StepPlayer& player) {
      result = act(stage, player);
      now = stage.now();
    });
    return result;
  }

  /// A fault of the attack splits the step: `work 30s` is stored as `work 12s`, `kill broker-2`,
  /// `work 18s`. A client goes on by itself, so the rest of its step is stored as `advance`.
  void play(Step step, const StepPlayer::Running& running, Stage& stage, StepPlayer& player) {
    const auto end = stage.now() + step.length;
    for (;;) {
      // Stored first, so that a step which crashes the run is part of its replay.
      steps.push_back(step);
      const auto began = stage.now();
      const auto is_due = [&] { return attack_->next_due() <= stage.now() && attack_->next_due(); };
      player.run(running, std::min(end, attack_->next_due().value_or(end)) - began, is_due);
      player.end(step);
      const bool is_over = running.is_done() || stage.now() >= end;
      // A violation can stop the run within an instant, which a shorter step still includes.
      if (!is_over || step.only_passes_time()) steps.back().length = stage.now() - began;
      if (step.only_passes_time()) merge_last_steps();
      inject_due_faults(stage, player);
      if (is_over || !stage.goes_on()) return;
      if (step.kind == Step::Kind::client) step = {Step::Kind::advance};
      step.length = end - stage.now();
      if (step.kind == Step::Kind::work) (void)player.begin(step);
    }
  }

  /// Two `advance` steps in a row are the same as one.
  void merge_last_steps() {
    if (steps.size() < 2 || steps.back().kind != Step::Kind::advance) return;
    auto& previous = steps[steps.size() - 2];
    if (previous.kind != Step::Kind::advance ||
        previous.length + steps.back().length > longest_step)
      return;
    previous.length += steps.back().length;
    steps.pop_back();
  }

  void inject_due_faults(Stage& stage, StepPlayer& player) {
    while (stage.goes_on()) {
      const auto due = attack_->take_due(stage.now());
      if (!due) return;
      steps.push_back({.kind = Step::Kind::fault,
                       .words = words_of_fault(due->fault),
                       .may_fail = true,
                       .faults = {due->fault}});
      if (!player.begin(steps.back())->result->is_done()) continue;
      steps.back().may_fail = false;
      attack_->note_injected(*due, stage.now());
    }
  }

  std::shared_ptr<AttackSchedule> attack_ = std::make_shared<AttackSchedule>();
  std::optional<StepPlayer::Running> open_work_;  // the last step, while keep_working() extends it
  std::optional<report::Secrets> secrets_;
  bool has_had_faults_ = std::ranges::count(steps, Step::Kind::fault, &Step::kind) > 0;
};

SteppedRun::SteppedRun(const Scenario& scenario, SteppedRunOptions options)
    : driver_(std::make_unique<Driver>(scenario, std::move(options))) {}
SteppedRun::SteppedRun(SteppedRun&&) noexcept = default;
SteppedRun& SteppedRun::operator=(SteppedRun&&) noexcept = default;
SteppedRun::~SteppedRun() = default;

Result<StepResult> SteppedRun::try_step(std::string_view words) {
  const auto& scenario = driver_->scenario;
  const auto read = read_step(words, *scenario.setup, *scenario.kit);
  const auto step = read ? *read : Step{};
  auto result = read ? driver_->perform(step) : Error{read.error().code, read.error().message};
  const bool is_counted = result && !step.only_passes_time() && step.kind != Step::Kind::attack;
  if (is_counted && result->is_done()) driver_->outcomes[kind_of_step(step)].clear();
  const auto& secrets = driver_->secrets_with(words, *this);
  if (result && result->message.empty()) return result;
  if (!result) return Error{result.error().code, secrets.hide(result.error().message)};
  result->message = secrets.hide(result->message);
  // After `try`, a client may be refused on purpose.
  if (is_counted && result->status == StepStatus::failed && (!step.may_fail || result->is_suspect))
    driver_->outcomes.try_emplace(kind_of_step(step), result->message);
  return result;
}

StepResult SteppedRun::step(std::string_view words) {
  auto result = try_step(words);
  if (!result) throw std::invalid_argument(result.error().message);
  return *std::move(result);
}

void SteppedRun::keep_working(Duration length) { driver_->keep_working(length); }

bool SteppedRun::wait_until(const std::function<bool(const PlatformState&)>& holds,
                            Duration limit) {
  const auto end = now() + std::min(limit, longest_step);
  while (!holds(state())) {
    if (now() >= end || !goes_on()) return false;
    (void)driver_->perform({Step::Kind::advance, std::min<Duration>(100ms, end - now())});
  }
  return true;
}

const PlatformState& SteppedRun::state() { return driver_->open.state(); }
Duration SteppedRun::now() const { return driver_->now; }
bool SteppedRun::goes_on() const { return driver_->goes_on(); }

report::RunReport SteppedRun::report_so_far() {
  report::RunReport report;
  if (goes_on())
    driver_->open.on_stage([&](Stage& stage, StepPlayer&) { report = provisional_report(stage); });
  if (!goes_on()) return finish();
  hide_secrets(report, secrets_of(document()));
  return report;
}

const report::RunReport& SteppedRun::finish() {
  if (!driver_->report) {
    driver_->end_work();
    driver_->finish_attack();
    driver_->report = driver_->open.finish().report;
    hide_secrets(*driver_->report, secrets_of(document()));  // the run knew only the scenario's
    // They would name the scenario without its steps.
    driver_->report->name.clear();
    driver_->report->replay_command.clear();
  }
  return *driver_->report;
}

std::vector<std::string> SteppedRun::client_steps() const {
  return client_steps_of(*driver_->scenario.setup);
}

std::vector<std::string> SteppedRun::steps() const { return printable_steps(document()); }

StepOutcomes SteppedRun::step_outcomes() const {
  const auto secrets = secrets_of(document());
  StepOutcomes masked;
  for (const auto& [words, error] : driver_->outcomes) masked[secrets.hide(words)] = error;
  return masked;
}

bool SteppedRun::depends_on_test() const { return driver_->reads.has_test_reacted(); }

report::Covers SteppedRun::covers() const { return covers_of(driver_->scenario); }

Value SteppedRun::document() const {
  auto document = driver_->scenario.document;
  document.set(steps_key, steps_value(driver_->steps));
  return document;
}

const SteppedRunOptions& SteppedRun::options() const { return driver_->options; }
const Catalog& SteppedRun::catalog() const { return *driver_->scenario.catalog; }

}  // namespace logquake::scenario
