#include "commands/cli/confirm_command.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/interruption.h"
#include "commands/cli/program_gate.h"
#include "commands/cli/status_line.h"
#include "commands/confirm/confirm.h"
#include "harness/run/allow_programs.h"
#include "harness/run/replay_command.h"
#include "harness/scenario/program_tables.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

constexpr auto no_real_code = "this program has no plugin whose servers can run as real code";

Result<confirm::Confirmation> confirm_with_progress(const Scenario& scenario,
                                                    confirm::Request request,
                                                    const std::string& title) {
  const AllowPrograms asked_for;  // can_confirm() has checked the user's own
  const Interruption interruption;
  const auto start = std::chrono::steady_clock::now();
  StatusLine line;
  request.goes_on = [&](std::int64_t ended) {
    const Duration elapsed = std::chrono::steady_clock::now() - start;
    line.show(elapsed, [&] {
      return format("{}, {} of at most {} real runs: {}", clock_text(elapsed), ended, request.runs,
                    report::readable(title));
    });
    return !Interruption::has_come();
  };
  auto result = confirm::confirm(scenario, *real_code_of(*scenario.catalog), request);
  line.end();
  return result;
}

/// `changes` are null for a harm without a fix.
Result<advice::RealResult> confirm_example(const std::string& path, const Symptom& symptom,
                                           const advice::Example& example,
                                           const std::vector<SettingChange>* changes,
                                           const Catalog& catalog, int jobs) {
  const auto attempt = [&](const Overrides& overrides, std::int64_t runs,
                           const char* what) -> Result<confirm::Confirmation> {
    Problems problems(path);
    const auto scenario = load_scenario(path, catalog, overrides, problems);
    if (!scenario) return Error{ErrorCode::invalid_argument, problems.to_text()};
    return confirm_with_progress(
        *scenario, {.seed = example.seed, .runs = runs, .jobs = jobs, .only = symptom},
        example.file + what);
  };
  const auto before = attempt({}, 3, "");
  if (!before) return before.error();
  advice::RealResult result{example.file, before->result, confirm::headline_of(*before),
                            before->modelled};
  // advice.json knows three results, and its text has the fourth.
  if (before->result == confirm::RealVerdict::real_only)
    result.result = confirm::RealVerdict::not_reproduced;
  // Where the real code does not show the harm, its absence after the change proves nothing.
  if (changes == nullptr || before->result != confirm::RealVerdict::confirmed ||
      before->findings.empty())
    return result;
  Overrides fixed;
  for (const auto& change : *changes) fixed.sets.push_back(change.set);
  const auto after = attempt(fixed, 2, " with its fix");
  if (!after) return after.error();
  const auto is_on_real_code = [](const confirm::Finding& finding) {
    return std::ranges::any_of(finding.counts, [](auto count) { return count > 0; });
  };
  if (std::ranges::any_of(after->findings, is_on_real_code)) {
    result.fix = advice::FixResult::fails;
    result.fix_text = "the harm remains after the change";
  } else if (after->result == confirm::RealVerdict::unconfirmable) {
    result.fix = advice::FixResult::unconfirmable;
    result.fix_text = "the fix " + confirm::headline_of(*after);
  } else {
    const auto judged =
        std::ranges::count_if(after->runs, &std::string::empty, &confirm::RunOutcome::doubt);
    result.fix = advice::FixResult::holds;
    result.fix_text = format("the fix holds in {}", report::counted(judged, "real run"));
  }
  return result;
}

}  // namespace

bool can_confirm(const Scenario& scenario) {
  const auto* code = real_code_of(*scenario.catalog);
  if (const auto problem = code == nullptr ? no_real_code : code->problem(scenario.document);
      !problem.empty()) {
    bad_input(problem);
    return false;
  }
  const auto* connect = scenario.document.find("connect");
  if (connect != nullptr && connect->find("plugins") != nullptr && !AllowPrograms::is_active()) {
    bad_input(format("{} names connector plugins, and to run their code needs --allow-programs: {}",
                     report::readable(scenario.asked_for),
                     report::readable(canonical_text(*connect->find("plugins")))));
    return false;
  }
  return can_start_programs(scenario);
}

Status confirm_advice(advice::Advice& advice, const std::string& directory, const Catalog& catalog,
                      int jobs) {
  const auto add = [&](const auto& finding, const std::vector<SettingChange>* changes) -> Status {
    if (!finding.example) return {};
    auto result = confirm_example(directory + "/" + finding.example->file, finding.symptom,
                                  *finding.example, changes, catalog, jobs);
    if (!result) return result.error();
    advice.real_results.push_back(std::move(*result));
    return {};
  };
  for (const auto& fix : advice.fixes) {
    if (auto added = add(fix, &fix.changes); !added) return added;
  }
  for (const auto& left : advice.remaining) {
    if (auto added = add(left, nullptr); !added) return added;
  }
  return {};
}

int setup_command(const Settings& settings, const Catalog& catalog) {
  const auto* code = real_code_of(catalog);
  if (code == nullptr) return bad_input(no_real_code);
  const AllowPrograms asked_for;
  const auto installed =
      code->install({settings.kafka_home, [](const std::string& step) { print_error(step + "\n"); },
                     settings.kafka_version, settings.debezium_version, settings.library},
                    catalog);
  if (!installed) {
    const auto why = "setup: " + installed.error().message;
    return installed.is(ErrorCode::not_found) ? bad_input(why) : harness_trouble(why);
  }
  print(*installed + "\n");
  return 0;
}

int confirm_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  confirm::Request request{.seed = arguments->seed.value_or(1), .jobs = arguments->jobs_or_all()};
  request.runs = arguments->runs.value_or(request.runs);
  std::optional<Scenario> scenario;
  if (!names_a_run(settings.subject)) {
    scenario = load(settings, catalog);
  } else if (arguments->seed || !settings.sets.empty()) {
    return bad_input("confirm: --seed and --set go with a scenario, and a stored run has its own");
  } else if (auto named = find_named_run("confirm", settings.subject, catalog)) {
    request.seed = named->name.seed;
    request.strategy = named->name.strategy;
    scenario = std::move(named->scenario);
  }
  if (!scenario || !can_confirm(*scenario)) return exit_bad_input;
  Destination destination;
  if (const int code = destination.claim(settings.out, scenario->name + "-confirm"); code != 0)
    return code;

  const auto result = confirm_with_progress(*scenario, request, scenario->name);
  if (result.is(ErrorCode::closed)) {
    print_error("logquake: confirm: interrupted\n");
    return exit_code_of(report::Verdict::unknown);
  }
  if (!result) return bad_input("confirm: " + result.error().message);
  const auto json = confirm::json_of(*result);
  auto files = result->files;
  files.insert(files.end(), {{"confirm.json", json}, {"confirm.html", confirm::html_of(*result)}});
  if (const auto kept = write_directory(destination.path(), files); !kept)
    return harness_trouble(kept.error().message);
  if (settings.format == "json") {
    print(json);
  } else {
    print(format("{}\nreport: {}/confirm.html\n", confirm::text_of(*result, columns_to_print()),
                 destination.path()));
    if (!result->runs.empty())
      print(format("timeline of a real run: {} run {} --seed {} --allow-programs\n",
                   catalog.program(), shell_quoted(destination.path() + "/real.toml"),
                   result->runs.back().seed));
  }
  return result->result == confirm::RealVerdict::confirmed       ? 0
         : result->result == confirm::RealVerdict::unconfirmable ? 2
                                                                 : 1;
}

}  // namespace logquake::scenario
