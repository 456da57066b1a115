#include "harness/steps/step_protocol.h"

#include <stdexcept>

#include "harness/run/runner.h"
#include "harness/steps/json_request.h"
#include "harness/steps/live_verdict.h"
#include "reports/outcome.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

template <Described T>
OrderedJson json_of(const T& value) {
  OrderedJson json;
  JsonWriter writer(json);
  writer("value", value);
  return std::move(json["value"]);
}

std::string with_run_status(OrderedJson reply, const SteppedRun& run) {
  reply["nanoseconds"] = run.now().count();
  reply["running"] = run.goes_on();
  return printed_json(reply);
}

std::string tally_reply(const JsonRequest& request) {
  request.allow({"summaries"});
  PropertyTally tally;
  for (const auto& line : request.texts("summaries")) {
    try {
      tally.add(from_json_line<CaseSummary>(line));
    } catch (const std::exception&) {
      throw std::invalid_argument("summaries: expected the `summary` of replies to \"finish\"");
    }
  }
  return printed_json(OrderedJson{{"passed", tally.has_passed()}, {"text", tally.text()}});
}

std::string verdict_reply(SteppedRun& run) {
  const auto report = run.report_so_far();
  const bool is_final = !run.goes_on();
  auto reply = parsed_json<OrderedJson>(is_final ? final_verdict_json(report)
                                                 : provisional_verdict_json(report));
  reply.erase("milliseconds");
  if (is_final) {
    reply["fingerprint"] = report::hex(report.fingerprint);
    reply["discarded"] = is_discarded(report);
    reply["depends_on_test"] = run.depends_on_test();
    reply["summary"] = json_line(summary_of_case(report, run.step_outcomes()));
  }
  reply["steps"] = run.steps();
  return with_run_status(std::move(reply), run);
}

}  // namespace

std::string StepProtocol::greeting() {
  return printed_json(OrderedJson{{"protocol", version}, {"logquake", scenario::version()}});
}

std::string StepProtocol::reply_to(std::string_view line) {
  try {
    const JsonRequest request(line);
    const auto call = request.text("call");
    if (call == "start") return start(request);
    if (call == "step") return step(request);
    if (call == "state") return state(request);
    if (call == "save") return save(request);
    if (call == "tally") return tally_reply(request);
    const std::vector<std::string> calls{"start",  "step", "state", "verdict",
                                         "finish", "save", "tally"};
    if (!contains(calls, call))
      throw std::invalid_argument(format("unknown call \"{}\"{}", call, suggestion(call, calls)));
    request.allow({});
    auto& run = current_run();
    if (call == "finish") run.finish();
    return verdict_reply(run);
  } catch (const std::invalid_argument& refusal) {
    return printed_json(OrderedJson{{"error", refusal.what()}});
  }
}

SteppedRun& StepProtocol::current_run() {
  if (!run_) throw std::invalid_argument("there is no run: call \"start\" first");
  return *run_;
}

std::string StepProtocol::start(const JsonRequest& request) {
  request.allow({"scenario", "toml", "seed", "set", "forbid", "allow", "defects", "handlers"});
  if (request.has("scenario") == request.has("toml"))
    throw std::invalid_argument(R"(expected either "scenario" or "toml")");
  ScenarioRequest wanted{.overrides = {request.texts("set"), request.texts("defects")}};
  wanted.name = request.has("toml") ? "scenario.toml" : request.text("scenario");
  if (request.has("toml")) wanted.toml = request.text("toml");
  if (request.has("handlers")) wanted.handlers = request.text("handlers");
  for (const auto& harm : request.texts("forbid"))
    wanted.overrides.sets.push_back(std::string(forbid_assignment) + harm);
  for (const auto& cause : request.texts("allow"))
    wanted.overrides.sets.push_back(std::string(allow_assignment) + cause);
  const auto seed = request.number("seed", 1);
  const auto scenario = or_throw(host_.load(wanted));
  run_.reset();
  sent_ = {};
  run_.emplace(scenario, SteppedRunOptions{.seed = seed});
  const auto covers = run_->covers();
  return with_run_status({{"client_steps", run_->client_steps()},
                          {"guessed", covers.guessed},
                          {"left_out", covers.left_out},
                          {"notices", covers.notices}},
                         *run_);
}

std::string StepProtocol::step(const JsonRequest& request) {
  request.allow({"words"});
  auto& run = current_run();
  return with_run_status(json_of(run.step(request.text("words"))), run);
}

std::string StepProtocol::state(const JsonRequest& request) {
  request.allow({"logs", "changes"});
  auto& run = current_run();
  const auto& state = run.state();
  const bool with_logs = !request.has("logs") || request.flag("logs");
  if (request.flag("changes")) {
    auto reply = json_of(without_lists(state));
    reply["changes"] = json_of(sent_.changes_to(state, with_logs));
    return with_run_status(std::move(reply), run);
  }
  if (with_logs) return with_run_status(json_of(state), run);
  auto rest = without_lists(state);
  rest.tables = state.tables;
  return with_run_status(json_of(rest), run);
}

std::string StepProtocol::save(const JsonRequest& request) {
  request.allow({"path", "shrink"});
  const auto path = request.text("path");
  const bool shrinks = request.flag("shrink");
  auto& run = current_run();
  run.finish();
  const auto saved = or_throw(host_.save(run, path, shrinks && !run.depends_on_test()));
  return printed_json(OrderedJson{
      {"path", saved.path}, {"name", saved.name}, {"steps", saved.steps}, {"text", saved.text}});
}

}  // namespace logquake::scenario
