#include "commands/play/played_run.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "commands/advise/actions.h"
#include "harness/document/document_secrets.h"
#include "harness/run/runner.h"
#include "harness/scenario/step.h"
#include "harness/steps/json_request.h"
#include "harness/steps/live_verdict.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t most_facts_of_a_frame = 100'000;  // chosen: 30 MB of JSON

Scenario played_scenario(const SharedRun& run, const Catalog& catalog) {
  // The scenario's own steps count towards the limit too.
  or_throw(scenario_of({run.version, run.toml, run.sets, run.seed}, catalog));
  return or_throw(untrusted_scenario(run.toml, run.sets, catalog));
}

std::vector<std::string> step_texts(const Value& document) {
  std::vector<std::string> texts;
  for (const auto& step : document.find(steps_key)->elements()) texts.push_back(step.text());
  return texts;
}

}  // namespace

PlayedRun::PlayedRun(SharedRun run, const Catalog& catalog, std::optional<Instant> until)
    : shared_(std::move(run)),
      scenario_(played_scenario(shared_, catalog)),
      run_(scenario_, {.seed = shared_.seed,
                       .watch =
                           [this](sim::Simulation& simulation) {
                             simulation_ = &simulation;
                             feed_.emplace(simulation, secrets_of(scenario_.document),
                                           most_facts_of_a_frame);
                           },
                       .settles = false}),
      own_steps_(step_texts(run_.document()).size()),
      began_(simulation_->now() - run_.now()) {
  const auto end = until ? *until - began_ : longest_played_run;
  for (const auto& words : shared_.steps) {
    if (run_.now() > end || !run_.goes_on()) break;
    const auto step = read_step(words, *scenario_.setup, *scenario_.kit);
    if (step && step->kind == Step::Kind::work) {
      const bool is_cut = run_.now() + step->length > end;
      work(std::min(step->length, end - run_.now()));
      if (is_cut) break;
    } else if (auto refusal = this->step(words); !refusal.empty()) {
      skipped_.push_back(std::move(refusal));
    }
  }
}

void PlayedRun::work(Duration length) {
  length = std::min(length, longest_played_run - run_.now());
  if (length > Duration::zero()) run_.keep_working(length);
  if (run_.now() >= longest_played_run) finish();
}

std::string PlayedRun::step(const std::string& words) {
  const auto step = read_step(words, *scenario_.setup, *scenario_.kit);
  if (step && run_.now() + step->length > longest_played_run)
    return format("a run lasts at most {} minutes", longest_played_run / 1min);
  const auto result = run_.try_step(words);
  if (!result) return result.error().message;
  feed_->look_at_network();
  return result->status == StepStatus::failed ? result->message : "";
}

SharedRun PlayedRun::shared() const {
  auto run = shared_;
  run.version = version();
  run.steps = step_texts(run_.document());
  run.steps.erase(run.steps.begin(), run.steps.begin() + static_cast<std::ptrdiff_t>(own_steps_));
  return run;
}

std::string PlayedRun::frame_json(const std::string& refusal) {
  if (!refusal.empty()) skipped_.push_back(refusal);
  const OrderedJson head{{"began_ns", began_.time_since_epoch().count()},
                         {"now_ns", simulation_->now().time_since_epoch().count()},
                         {"running", run_.goes_on()},
                         {"steps", shared().steps},
                         {"refusals", std::exchange(skipped_, {})}};
  return with_raw_field(head, "facts", feed_->take_json());
}

std::string PlayedRun::verdict_json() {
  auto report = run_.report_so_far();
  return page_verdict_json(scenario_, std::move(report), !run_.goes_on());
}

std::string page_verdict_json(const Scenario& scenario, report::RunReport report, bool is_final) {
  advice::add_actions(scenario, report);
  if (!is_final) return provisional_verdict_json(report);
  auto verdict = parsed_json<OrderedJson>(final_verdict_json(report));
  verdict["fingerprint"] = report::hex(report.fingerprint);
  return printed_json(verdict);
}

}  // namespace logquake::scenario
