#include "commands/play/playground.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "commands/play/page_lessons.h"
#include "commands/play/played_run.h"
#include "harness/run/runner.h"
#include "harness/steps/json_request.h"
#include "reports/locales/phrase_json.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string shared_run_json(const SharedRun& run) {
  return printed_json(OrderedJson{{"logquake", version()},
                                  {"version", run.version},
                                  {"toml", run.toml},
                                  {"set", run.sets},
                                  {"seed", format("{}", run.seed)},  // JavaScript would round it
                                  {"steps", run.steps},
                                  {"shown_ns", run.shown_ns},
                                  {"is_finished", run.is_finished}});
}

Duration nanoseconds_in(const JsonRequest& request, const char* key) {
  constexpr auto longest = static_cast<std::uint64_t>(Duration(24h).count());
  return Duration(static_cast<std::int64_t>(std::min(request.number(key, 0), longest)));
}

}  // namespace

Playground::Playground(const Catalog& catalog, SharedRun first)
    : catalog_(catalog), first_(std::move(first)) {}
Playground::~Playground() = default;

std::string Playground::reply_to(std::string_view line) {
  try {
    const JsonRequest request(line);
    const auto call = request.text("call");
    if (call == "hello") return shared_run_json(first_);
    if (call == "open") return shared_run_json(or_throw(parse_run_link(request.text("link"))));
    if (call == "start") return start(request);
    if (call == "fingerprint") return fingerprint(request);
    if (call == "lessons" || call == "lesson" || call == "lesson_run")
      return about_lessons(call, request);
    return about_run(call, request);
  } catch (const InvalidInput& refusal) {
    return printed_json(OrderedJson{{"error", report::bilingual_json(refusal.why())}});
  } catch (const std::invalid_argument& refusal) {
    return printed_json(OrderedJson{{"error", refusal.what()}});
  }
}

std::string Playground::start(const JsonRequest& request) {
  const auto seed = parse_number<std::uint64_t>(request.text("seed"));
  if (!seed) throw InvalidInput(Phrase("seed: expected a whole number from 0 on"));
  SharedRun run{{}, request.text("toml"), request.texts("set"), *seed, request.texts("steps")};
  PlayedRun::Options options{.length = nanoseconds_in(request, "length_ns")};
  if (request.has("until_ns")) options.until = Instant(nanoseconds_in(request, "until_ns"));
  for (const auto& [node, text] : request.objects("roles")) {
    const JsonRequest role(text);
    options.roles[node] = {role.text("group"), static_cast<std::int64_t>(role.number("rank", 0))};
  }
  run_ = std::make_unique<PlayedRun>(std::move(run), catalog_, options);
  return run_->frame_json();
}

std::string Playground::about_run(const std::string& call, const JsonRequest& request) {
  if (!run_) throw InvalidInput(Phrase("there is no run: reload the page"));
  if (call == "verdict") return run_->verdict_json();
  if (call == "state") return run_->state_json();
  if (call == "step") return run_->frame_json(run_->step(request.text("words")));
  if (call == "link") {
    auto shared = run_->shared();
    shared.shown_ns = static_cast<std::uint64_t>(nanoseconds_in(request, "shown_ns").count());
    shared.is_finished = request.flag("is_finished");
    return printed_json(OrderedJson{{"link", or_throw(run_link(shared))}});
  }
  if (call == "export") return printed_json(OrderedJson{{"toml", run_->toml()}});
  if (call == "work") {
    run_->work(nanoseconds_in(request, "ns"));
  } else if (call == "look") {
    run_->look();
  } else if (call == "finish") {
    run_->finish();
  } else {
    throw std::invalid_argument(format("unknown call \"{}\"", call));
  }
  return run_->frame_json();
}

std::string Playground::about_lessons(const std::string& call, const JsonRequest& request) {
  if (!lessons_) lessons_ = std::make_unique<PageLessons>(catalog_);
  if (call == "lessons") return lessons_->list_json();
  if (call == "lesson") return lessons_->settings_json(request.text("name"));
  PageLessons::Attempt attempt{.sets = request.texts("set"),
                               .seed_offset = request.number("seed_offset", 0),
                               .has_facts = request.flag("facts"),
                               .has_only_stops = request.flag("only_stops")};
  if (request.has("toml")) attempt.toml = request.text("toml");
  return lessons_->run_json(request.text("name"), attempt);
}

/// For the comparison of the browser's runs with the native ones.
std::string Playground::fingerprint(const JsonRequest& request) const {
  const auto name = request.text("name");
  if (name.find_first_of("/.") != std::string::npos)
    throw std::invalid_argument("name: expected a built-in scenario");
  Problems problems(name);
  const auto scenario = load_scenario(name, catalog_, {}, problems);
  if (!scenario) throw std::invalid_argument(problems.to_text());
  or_throw(untrusted_scenario(scenario->toml(), {}, catalog_));
  const auto report = run(*scenario, {.seed = request.number("seed", 1)}).report;
  return printed_json(OrderedJson{{"fingerprint", report::hex(report.fingerprint)},
                                  {"verdict", report::name_of(report.verdict)},
                                  {"simulated_ns", report.simulated.count()}});
}

}  // namespace logquake::scenario
