#include "commands/cli/named_run.h"

#include <filesystem>
#include <nlohmann/json.hpp>
#include <sstream>

#include "commands/cli/commands.h"
#include "commands/cli/program_gate.h"
#include "commands/lesson/lesson_shelf.h"
#include "commands/play/run_link.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/hunt/hunt_directory.h"
#include "harness/inspect/report_reader.h"
#include "harness/inspect/run_directory.h"
#include "harness/inspect/stored_files.h"
#include "harness/inspect/stored_journal.h"
#include "harness/process/worker_pool.h"
#include "harness/run/branch.h"
#include "harness/run/replay_command.h"
#include "harness/run/runner.h"
#include "harness/run/seed_choices.h"
#include "harness/scenario/stored_defaults.h"
#include "reports/machine/json_report.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

using Json = nlohmann::json;

void warn(std::string_view text) { print_error(format("logquake: {}\n", text)); }

bool is_directory(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

/// The run's name of a hunt's first failure: the cheapest run that fails so. Failures are grouped
/// and stand in the order of their seeds.
Result<std::string> failure_of_hunt(const std::string& folder) {
  if (is_unfinished_hunt(folder) && !std::filesystem::exists(folder + "/hunt.json")) {
    return Error{ErrorCode::not_found,
                 format("{}: the hunt is unfinished: continue with `logquake hunt --resume {}`",
                        folder, folder)};
  }
  const auto path = folder + "/hunt.json";
  const auto text = read_hunt_file(folder, "hunt.json");
  if (!text) return text.error();
  const auto report = json_or_discarded<Json>(*text);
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
  return Error{ErrorCode::not_found, format("{}: holds a hunt in which nothing failed; `logquake "
                                            "run SCENARIO --seed N` repeats one of its runs",
                                            folder)};
}

report::Recording recording_of(report::Verdict verdict, std::uint64_t fingerprint) {
  report::Recording recording;
  // A process that died has no fingerprint, and an interrupted one no verdict either.
  if (fingerprint != 0) recording.fingerprint = fingerprint;
  if (fingerprint != 0 || verdict == report::Verdict::crashed) recording.verdict = verdict;
  return recording;
}

void note_changed_scenario(NamedRun& named) {
  const auto hash = named.scenario.content_hash();
  if (hash == named.name.content_hash) return;
  named.recording.has_other_scenario = true;
  warn(format(
      "the scenario has changed since this run: its content hash is {}, the run's name has {}",
      report::hex(hash), report::hex(named.name.content_hash)));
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

RunFiles run_files_in(const std::string& directory) {
  return {directory, "scenario.toml", std::string(program_journal_file)};
}

bool is_program_journal(const std::filesystem::path& path) {
  std::error_code ignored;
  return (path.filename() == program_journal_file ||
          is_hunt_journal_name(path.filename().string())) &&
         std::filesystem::is_regular_file(path, ignored);
}

std::optional<NamedRun> run_of_journal(std::string_view command, const std::filesystem::path& path,
                                       const Catalog& catalog) {
  const bool is_of_hunt = path.filename() != program_journal_file;
  std::error_code ignored;
  const auto folder = std::filesystem::absolute(path, ignored).parent_path();
  const auto directory =
      std::filesystem::proximate(is_of_hunt ? folder / ".." : folder, ignored).string();
  if (!is_of_hunt) return find_named_run(command, directory, catalog);
  std::string token;
  if (const auto text = read_hunt_file(directory, "hunt.jsonl")) {
    // run_of_hunt() reports a damaged log.
    static_cast<void>(parse_hunt_log(*text, [&](const HuntedRun& logged) {
      if (hunt_journal_file(logged.name).ends_with("/" + path.filename().string()))
        token = logged.name;
    }));
  }
  if (!token.empty()) return run_of_hunt(directory, token, catalog);
  bad_input(
      format("{}: {}: {}/hunt.jsonl has no such run; a journal needs the directory of its hunt",
             command, path.string(), directory));
  return std::nullopt;
}

std::optional<NamedRun> served_run(const std::string& session, const Catalog& catalog) {
  // Its true name: store/latest is about to mean the replay.
  std::error_code ignored;
  const auto folder = std::filesystem::proximate(session, ignored).string();
  RunName stored;
  stored.scenario = folder + "/scenario.toml";
  auto scenario = stored_scenario(folder, "scenario.toml", stored, catalog);
  if (!scenario) return std::nullopt;
  if (!scenario->journal) {
    warn("the session's scenario.toml does not refer to its journal");
    return std::nullopt;
  }
  const auto seed = scenario->journal->seed;
  if (!scenario->journal->fingerprint)
    warn("the journal is incomplete: only the recorded part of the session is replayed");
  auto name = name_for(*scenario, seed, strategy_for(*scenario, seed));
  NamedRun run{std::move(name), std::move(*scenario), std::nullopt};
  run.files = run_files_in(folder);
  run.served_fingerprint = run.scenario.journal->fingerprint;
  run.recording.fingerprint = run.served_fingerprint;
  // A journal that ends early replays less than was judged.
  if (const auto text = read_stored_file(folder, "verdict.json"); text && run.served_fingerprint) {
    if (const auto judged = parse_result(*text)) run.recording.verdict = judged->verdict;
  }
  return run;
}

std::optional<NamedRun> run_of_link(std::string_view command, const std::string& link,
                                    const Catalog& catalog) {
  const auto shared = parse_run_link(link);
  auto scenario = shared ? scenario_of(*shared, catalog) : Checked<Scenario>(shared.error());
  if (!scenario) {
    bad_input(format("{}: {}", command, scenario.error().message));
    return std::nullopt;
  }
  if (shared->version != version())
    warn(format("the link was made by version {}, this is {}", shared->version, version()));
  auto name = name_for(*scenario, shared->seed, strategy_for(*scenario, shared->seed));
  return NamedRun{std::move(name), std::move(*scenario), std::nullopt};
}

}  // namespace

std::optional<std::uint64_t> NamedRun::expected_fingerprint() const {
  if (stored) return recording_of(stored->verdict, stored->fingerprint).fingerprint;
  return served_fingerprint ? served_fingerprint : recording.fingerprint;
}

bool names_a_run(const std::string& text) {
  return looks_like_run_name(text) || is_run_link(text) || is_directory(text) ||
         !session_in(text).empty() || is_program_journal(text);
}

std::optional<NamedRun> find_named_run(std::string_view command, const std::string& text,
                                       const Catalog& catalog) {
  if (is_run_link(text)) return run_of_link(command, text, catalog);
  if (const auto session = session_in(text); !session.empty()) return served_run(session, catalog);
  if (is_program_journal(text)) return run_of_journal(command, text, catalog);
  std::string token = text;
  std::optional<StoredRun> stored;
  if (is_directory(text) && is_hunt(text)) {
    const auto failure = failure_of_hunt(text);
    if (!failure) {
      bad_input(format("{}: {}", command, failure.error().message));
      return std::nullopt;
    }
    auto named = run_of_hunt(text, *failure, catalog);
    if (named)
      warn(format("{} holds a hunt; this is its first failure, {}", text, to_string(named->name)));
    return named;
  }
  if (is_directory(text)) {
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
    scenario = stored_scenario(text, "scenario.toml", *name, catalog);
    if (scenario && stored->report.version != version())
      warn(format("recorded by version {}, this is {}", stored->report.version, version()));
  } else {
    Problems problems("logquake");
    Overrides overrides{.sets = name->sets, .defects = name->defects, .is_recorded = true};
    scenario = load_scenario(name->scenario, catalog, overrides, problems);
    if (scenario) use_recorded_defaults(*scenario, report::hex(name->content_hash));
    if (!scenario || scenario->content_hash() != name->content_hash) {
      auto earlier = earlier_scenario_of(name->scenario, catalog, overrides);
      if (earlier) use_recorded_defaults(*earlier, report::hex(name->content_hash));
      if (earlier && earlier->content_hash() == name->content_hash) scenario = std::move(earlier);
      overrides.is_verbatim = true;
      Problems ignored("logquake");
      auto verbatim = load_scenario(name->scenario, catalog, overrides, ignored);
      if (verbatim) use_recorded_defaults(*verbatim, report::hex(name->content_hash));
      if (verbatim && verbatim->content_hash() == name->content_hash)
        scenario = std::move(verbatim);
    }
    if (!scenario) print_error(problems.to_text());
  }
  if (!scenario) return std::nullopt;
  NamedRun found{*name, std::move(*scenario), std::nullopt};
  if (stored) {
    found.files = run_files_in(text);
    found.recording = recording_of(stored->report.verdict, stored->report.fingerprint);
    found.stored = std::move(stored->report);
    found.stored->threads = found.scenario.kit->threads();
  }
  note_changed_scenario(found);
  return found;
}

Result<report::RunReport> recorded(const NamedRun& named, Duration patience) {
  if (named.has_trace()) return *named.stored;
  const auto work = [&named] {
    RunRequest request;
    request.seed = named.name.seed;
    request.strategy = named.name.strategy;
    request.record = true;
    auto report =
        run(named.scenario, request, replay_unless_allowed(named.program_journal.get())).report;
    note_change(named.recording, report);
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

std::optional<NamedRun> run_of_hunt(const std::string& directory, const std::string& token,
                                    const Catalog& catalog) {
  const auto refuse = [](const std::string& why) {
    bad_input(why);
    return std::nullopt;
  };
  auto name = parse_run_name(token);
  if (!name) return refuse(name.error().message);
  const auto text = read_hunt_file(directory, "hunt.jsonl");
  if (!text) return refuse(text.error().message);
  auto hash = report::hex(name->content_hash);
  std::int64_t added_steps = 0;
  report::Recording recording;
  const auto log = parse_hunt_log(*text, [&](const HuntedRun& logged) {
    // A branch is logged under the scenario that it was made from.
    if (logged.added_steps > 0 && logged.name == token) {
      hash = logged.content_hash;
      added_steps = std::min(logged.added_steps, std::ssize(name->sets));
    }
    if (logged.seed == name->seed && logged.content_hash == hash)
      recording = recording_of(logged.verdict, logged.fingerprint);
  });
  if (!log) return refuse(format("{}/{}", directory, log.error().message));
  const auto place = log->campaign.find(hash);
  if (!place)
    return refuse(
        format("{}/hunt.jsonl: has no scenario with the content hash {}", directory, hash));
  const auto files = scenario_file_names(log->campaign.scenarios.size());
  auto scenario = stored_scenario(directory, files[*place], *name, catalog);
  if (!scenario) return std::nullopt;
  scenario->sets.erase(scenario->sets.end() - added_steps, scenario->sets.end());
  if (auto branch = branch_named(*scenario, token)) scenario = std::move(branch);
  name->sets = scenario->sets;
  NamedRun named{std::move(*name), std::move(*scenario), std::nullopt, std::nullopt, recording};
  named.files = {directory, files[*place], hunt_journal_file(token)};
  note_changed_scenario(named);
  return named;
}

std::optional<Scenario> stored_scenario(const std::string& directory, const std::string& file,
                                        const RunName& name, const Catalog& catalog) {
  Problems problems("logquake");
  std::optional<Scenario> scenario;
  if (auto document = read_stored_document(directory, file, catalog, problems))
    scenario = read_scenario(std::move(*document), name.scenario, catalog, {}, problems);
  if (!scenario) {
    print_error(problems.to_text());
    return std::nullopt;
  }
  const auto secrets = secrets_of(scenario->document, name.sets);
  for (const auto& assignment : name.sets) scenario->sets.push_back(secrets.hide(assignment));
  scenario->overridden_defects = name.defects;
  return scenario;
}

void note_change(const report::Recording& recording, report::RunReport& replayed) {
  const bool has_other_fingerprint =
      !report::was_cut_off(replayed) &&
      recording.fingerprint.value_or(replayed.fingerprint) != replayed.fingerprint;
  if (!has_other_fingerprint && recording.verdict.value_or(replayed.verdict) == replayed.verdict)
    return;
  replayed.changed_from = recording;
  warn(report::change_text(replayed));
}

}  // namespace logquake::scenario
