#include "scenarios/cli/named_run.h"

#include <cstdio>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <sstream>

#include "reports/json_report.h"
#include "scenarios/campaign/hunt_directory.h"
#include "scenarios/cli/commands.h"
#include "scenarios/engine/document/document.h"
#include "scenarios/engine/document/text_files.h"
#include "scenarios/engine/inspect/report_reader.h"
#include "scenarios/engine/inspect/run_directory.h"
#include "scenarios/engine/process/worker_pool.h"
#include "scenarios/engine/run/replay_command.h"
#include "scenarios/engine/run/runner.h"
#include "scenarios/engine/run/seed_choices.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using Json = nlohmann::json;

void warn(std::string_view text) { std::fputs(format("logquake: {}\n", text).c_str(), stderr); }

bool is_directory(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

/// The run's name of a hunt's first failure: the cheapest run that fails so. Failures are grouped
/// and stand in the order of their seeds.
Result<std::string> failure_of_hunt(const std::string& folder) {
  if (is_unfinished_hunt(folder) && !std::filesystem::exists(folder + "/hunt.json")) {
    return Error{
        ErrorCode::not_found,
        format("{}: holds a hunt that has not come to its end; `logquake hunt --resume {}` "
               "goes on with it",
               folder, folder)};
  }
  const auto path = folder + "/hunt.json";
  Problems problems(path);
  const auto text = read_text_file(path, problems);
  if (!text) return Error{ErrorCode::not_found, problems.to_text()};
  const auto report = Json::parse(*text, nullptr, false);
  if (!report.is_object() || !report.contains("failures"))
    return Error{ErrorCode::corrupt, format("{}: expected a hunt's report", path)};
  for (const auto& failure : report["failures"]) {
    if (!failure.is_object() || !failure.contains("name") || !failure["name"].is_string()) continue;
    const auto verdict = failure.value("verdict", "violated");
    if (verdict != "violated" && verdict != "crashed") continue;
    const auto cheapest = failure.value("cheapest", Json::object());
    return cheapest.is_object() && cheapest.contains("name") && cheapest["name"].is_string()
               ? cheapest["name"].get<std::string>()
               : failure["name"].get<std::string>();
  }
  return Error{ErrorCode::not_found,
               format("{}: holds a hunt in which nothing failed; `logquake run SCENARIO --seed N` "
                      "brings back one of its runs",
                      folder)};
}

std::optional<Scenario> stored_scenario(const std::string& folder, const StoredRun& stored,
                                        const RunName& name, const Catalog& catalog) {
  Problems problems(folder + "/scenario.toml");
  std::optional<Scenario> scenario;
  if (auto document = parse_document(stored.scenario_toml, problems)) {
    for (const auto& kit : catalog.kits()) read_text_files(*document, file_keys_of(*kit), problems);
    scenario = read_scenario(std::move(*document), name.scenario, catalog, {}, problems);
  }
  if (!scenario) {
    std::fputs(problems.to_text().c_str(), stderr);
    return std::nullopt;
  }
  // The stored scenario is the effective one: overrides are in it already.
  scenario->sets = name.sets;
  scenario->overridden_defects = name.defects;
  return scenario;
}

/// The folder of a served session, which the text names by itself or by its journal; or empty.
std::string session_in(const std::string& text) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::path path(text);
  if (path.filename() == journal_file && fs::exists(path, ignored))
    return path.has_parent_path() ? path.parent_path().string() : ".";
  return fs::exists(path / journal_file, ignored) && !fs::exists(path / "result.json", ignored)
             ? text
             : "";
}

std::optional<NamedRun> served_run(const std::string& session, const Catalog& catalog) {
  // Its true name: store/latest is about to mean the replay.
  std::error_code ignored;
  const auto folder = std::filesystem::proximate(session, ignored).string();
  Problems problems("logquake");
  auto scenario =
      load_scenario(folder + "/scenario.toml", catalog, {.is_recorded = true}, problems);
  if (!scenario || !scenario->journal) {
    std::fputs(scenario ? "logquake: the scenario beside the journal does not name it\n"
                        : problems.to_text().c_str(),
               stderr);
    return std::nullopt;
  }
  const auto seed = scenario->journal->seed;
  if (!scenario->journal->fingerprint)
    warn("the journal ends before its session did: it is played as far as it goes");
  auto name = name_for(*scenario, seed, strategy_for(*scenario, seed));
  NamedRun run{std::move(name), std::move(*scenario), std::nullopt};
  run.served_fingerprint = run.scenario.journal->fingerprint;
  return run;
}

}  // namespace

std::optional<std::uint64_t> NamedRun::expected_fingerprint() const {
  if (!stored) return served_fingerprint;
  // Its process died: there is none.
  if (stored->verdict == report::Verdict::crashed && stored->events == 0) return std::nullopt;
  return stored->fingerprint;
}

bool names_a_run(const std::string& text) {
  return looks_like_run_name(text) || is_directory(text) || !session_in(text).empty();
}

std::optional<NamedRun> find_named_run(std::string_view command, const std::string& text,
                                       const Catalog& catalog) {
  if (const auto session = session_in(text); !session.empty()) return served_run(session, catalog);
  std::string token = text;
  std::optional<StoredRun> stored;
  if (is_directory(text) && is_hunt(text)) {
    const auto failure = failure_of_hunt(text);
    if (!failure) {
      bad_input(format("{}: {}", command, failure.error().message));
      return std::nullopt;
    }
    warn(format("{} holds a hunt; this is its first failure, {}", text, *failure));
    token = *failure;
  } else if (is_directory(text)) {
    auto read = read_run_directory(text);
    if (!read) {
      bad_input(format("{}: {}", command, read.error().message));
      return std::nullopt;
    }
    stored = std::move(*read);
    token = stored->report.name;
  } else if (!looks_like_run_name(token)) {
    bad_input(format("{}: expected a run directory or a run's name (lq1:...), found \"{}\"",
                     command, token));
    return std::nullopt;
  }
  const auto name = parse_run_name(token);
  if (!name) {
    bad_input(name.error().message);
    return std::nullopt;
  }

  std::optional<Scenario> scenario;
  if (stored) {
    scenario = stored_scenario(text, *stored, *name, catalog);
    if (scenario && stored->report.version != version())
      warn(format("recorded by version {}, this is {}", stored->report.version, version()));
  } else {
    Problems problems("logquake");
    const Overrides overrides{.sets = name->sets, .defects = name->defects, .is_recorded = true};
    scenario = load_scenario(name->scenario, catalog, overrides, problems);
    if (!scenario) std::fputs(problems.to_text().c_str(), stderr);
  }
  if (!scenario) return std::nullopt;
  if (scenario->content_hash() != name->content_hash) {
    warn(format("the scenario has changed since: its content hash is {}, the run's name has {}",
                report::hex(scenario->content_hash()), report::hex(name->content_hash)));
  }
  NamedRun found{*name, std::move(*scenario), std::nullopt};
  if (stored) {
    found.stored = std::move(stored->report);
    found.stored->threads = found.scenario.kit->threads();
  }
  return found;
}

Result<report::RunReport> recorded(const NamedRun& named, Duration patience) {
  if (named.stored && !named.stored->facts.empty()) return *named.stored;
  const auto work = [&named] {
    RunRequest request;
    request.seed = named.name.seed;
    request.strategy = named.name.strategy;
    request.record = true;
    const auto report = run(named.scenario, request).report;
    std::string trace;
    for (const auto& fact : report.facts) trace += report::trace_line(fact) + "\n";
    std::string messages;
    for (const auto& message : report.messages) messages += report::message_line(message) + "\n";
    const auto result = report::json_report(report);
    return format("{} {}\n", result.size(), trace.size()) + result + trace + messages;
  };
  const auto result = run_in_child(work, patience);
  if (result.how != WorkResult::How::delivered) {
    return report_of_dead_run(named.scenario, named.name.seed, named.name.strategy,
                              result.last_words);
  }
  const auto header = result.payload.find('\n');
  std::istringstream sizes(result.payload.substr(0, header));
  std::size_t result_size = 0;
  std::size_t trace_size = 0;
  sizes >> result_size >> trace_size;
  const auto rest = std::string_view(result.payload).substr(header + 1);
  auto report = parse_result(rest.substr(0, result_size));
  if (!report) return report;
  if (const auto facts = parse_trace(rest.substr(result_size, trace_size), *report); !facts)
    return facts.error();
  if (const auto read = parse_messages(rest.substr(result_size + trace_size), *report); !read)
    return read.error();
  report->threads = named.scenario.kit->threads();
  return report;
}

}  // namespace logquake::scenario
