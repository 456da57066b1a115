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
#include "reports/locales/phrase_json.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t most_bytes_of_a_reply = 30 << 20;  // chosen: a browser parses it in a second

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

PlayedRun::PlayedRun(SharedRun run, const Catalog& catalog, const Options& options)
    : shared_(std::move(run)),
      scenario_(played_scenario(shared_, catalog)),
      feed_({.interval = 100ms,
             .follows_events = true,
             .has_metrics = true,
             .judge =
                 [this](report::RunReport so_far) {
                   return page_verdict_json(scenario_, std::move(so_far), false);
                 }},
            secrets_of(scenario_.document), most_bytes_of_a_reply),
      casting_(options.roles),
      run_(scenario_, {.seed = shared_.seed,
                       .watch =
                           [this](sim::Simulation& simulation) {
                             simulation_ = &simulation;
                             feed_.watch(simulation);
                           },
                       .settles = false,
                       .film = feed_.film()}),
      own_steps_(step_texts(run_.document()).size()),
      began_(simulation_->now() - run_.now()) {
  const auto end = options.until ? *options.until - began_ : longest_played_run;
  for (auto words : shared_.steps) {
    if (run_.now() > end || !run_.goes_on()) break;
    // A colon separates what a client types, and belongs to a role such as leader-of:orders-0.
    if (!options.roles.empty() && !words.contains(':')) {
      look();
      words = casting_.translated(words, feed_.film()->picture());
    }
    const auto step = read_step(words, *scenario_.setup, *scenario_.kit);
    if (step && step->kind == Step::Kind::work) {
      const bool is_cut = run_.now() + step->length > end;
      work(std::min(step->length, end - run_.now()));
      if (is_cut) break;
    } else if (auto refusal = this->step(words); !refusal.empty()) {
      skipped_.push_back(std::move(refusal));
    }
  }
  work(options.length - run_.now());
  look();
}

void PlayedRun::look() {
  if (run_.goes_on()) feed_.film()->take();
}

void PlayedRun::work(Duration length) {
  length = std::min(length, longest_played_run - run_.now());
  if (length > Duration::zero()) run_.keep_working(length);
  if (run_.now() >= longest_played_run) finish();
}

Phrase PlayedRun::step(const std::string& words) {
  const auto step = read_step(words, *scenario_.setup, *scenario_.kit);
  if (step && run_.now() + step->length > longest_played_run)
    return Phrase("a run lasts at most {} minutes", longest_played_run / 1min);
  if (step && step->kind == Step::Kind::fault) {
    look();
    casting_.note(words, feed_.film()->picture());
  }
  const auto result = run_.try_step(words);
  // The two messages differ if a password was hidden.
  if (!step && step.error().message == result.error().message) return step.error().message;
  if (!result) return result.error().message;
  look();
  return result->status == StepStatus::failed ? result->message : std::string();
}

SharedRun PlayedRun::shared() const {
  auto run = shared_;
  run.version = version();
  run.steps = step_texts(run_.document());
  run.steps.erase(run.steps.begin(), run.steps.begin() + static_cast<std::ptrdiff_t>(own_steps_));
  return run;
}

std::string PlayedRun::frame_json(const Phrase& refusal) {
  if (!refusal.empty()) skipped_.push_back(refusal);
  auto roles = OrderedJson::object();
  for (const auto& [node, role] : casting_.roles())
    roles[node] = {{"group", role.group}, {"rank", role.rank}};
  auto refusals = OrderedJson::array();
  for (const auto& each : std::exchange(skipped_, {}))
    refusals.push_back(report::bilingual_json(each));
  const OrderedJson head{{"began_ns", began_.time_since_epoch().count()},
                         {"now_ns", simulation_->now().time_since_epoch().count()},
                         {"running", run_.goes_on()},
                         {"steps", shared().steps},
                         {"roles", roles},
                         {"refusals", refusals}};
  return with_raw_field(head, "facts", feed_.take_json());
}

std::string PlayedRun::state_json() { return json_line(run_.state()); }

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
