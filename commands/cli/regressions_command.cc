// regressions: runs what once went wrong again.
#include <filesystem>
#include <thread>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/program_gate.h"
#include "harness/inspect/report_reader.h"
#include "harness/process/run_all.h"
#include "harness/run/regression.h"
#include "harness/run/runner.h"
#include "harness/scenario/default_mix.h"
#include "harness/scenario/default_platform.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/stored_defaults.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "sim/base/check.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

struct Kept {
  Regression regression;
  Scenario scenario;
  sim::Strategy strategy;
  std::optional<RegressionResult> result;
};

std::optional<std::string> folder_of(const Settings& settings, const Catalog& catalog) {
  if (!settings.subject.empty()) return settings.subject;
  std::error_code ignored;
  for (const auto& folder : catalog.library_folders()) {
    const auto here = folder + "/regressions";
    if (std::filesystem::exists(format("{}/{}", here, regressions_file), ignored)) return here;
  }
  return std::nullopt;
}

/// All of them, ready to run; nothing after printing what is wrong.
std::optional<std::vector<Kept>> load_all(const std::string& folder, const Catalog& catalog) {
  Problems problems(folder);
  const auto read = read_regressions(folder, problems);
  if (!read) {
    print_error(problems.to_text());
    return std::nullopt;
  }
  std::vector<Kept> all;
  bool good = true;
  for (const auto& regression : *read) {
    Settings effective;
    effective.subject = regression.scenario;
    effective.sets = regression.sets;
    effective.defects = regression.defects;
    auto scenario = load(effective, catalog);
    if (scenario && !regression.content_hash && leaves_platform_open(scenario->document)) {
      effective.sets.push_back(format("cluster.version={}", zookeeper_kafka_version));
      scenario = load(effective, catalog);
      print_error(
          format("logquake: notice: regression \"{}\" names no Kafka release, so it runs on {}; "
                 "for that of "
                 "`logquake run`, add \"cluster.version={}\" to its sets\n",
                 regression.name, zookeeper_kafka_version, default_kafka_version));
    }
    if (!scenario || !can_start_programs(*scenario)) {
      print_error(format("logquake: regression \"{}\" of {}/{} cannot be run\n", regression.name,
                         folder, regressions_file));
      good = false;
      continue;
    }
    if (regression.content_hash) {
      use_recorded_defaults(*scenario, report::hex(*regression.content_hash));
    } else if (scenario->has_default_mix) {
      // A seed alone does not tell which default it was found with.
      use_former_default_mix(*scenario);
      print_error(
          format("logquake: notice: regression \"{}\" names no fault mix, so it uses {}; for the "
                 "faults of `logquake run`, add \"faults.mix=aimed\" to its sets\n",
                 regression.name, former_mix_assignment(*scenario)));
    }
    if (!regression.content_hash && scenario->has_default_first_start) {
      scenario->document.set(std::string(first_start_key), Value::of_boolean(true));
      scenario->sets.push_back(format("{}=true", first_start_key));
      print_error(format(
          "logquake: notice: regression \"{}\" names only a seed, so its faults do not wait for a "
          "settled platform; for the run of `logquake run`, add \"{}=false\" to its sets\n",
          regression.name, first_start_key));
    }
    const auto strategy = regression.strategy.value_or(strategy_for(*scenario, regression.seed));
    all.push_back({regression, std::move(*scenario), strategy, std::nullopt});
  }
  return good ? std::optional(std::move(all)) : std::nullopt;
}

std::string line_of(const Kept& kept) {
  const auto& regression = kept.regression;
  const auto& result = *kept.result;
  auto text = format("{:<7} {}: {}\n", result.as_expected ? "ok" : "FAILED", regression.name,
                     report::readable(regression.guards));
  if (result.as_expected) return text;
  text += format("        expected {}, found {}\n", expectation_of(regression),
                 report::readable(result.found));
  return text + format("        reproduce: {}\n", report::readable(result.report.replay_command));
}

std::string as_json(const std::vector<Kept>& all) {
  std::string items;
  std::size_t good = 0;
  const auto quoted = [](std::string_view text) { return json_quoted(report::readable(text)); };
  for (const auto& kept : all) {
    const auto& result = *kept.result;
    good += result.as_expected ? 1 : 0;
    items += format(
        "{}\n    {{\"name\": {}, \"guards\": {}, \"clause\": {}, \"run\": {}, \"expected\": {}, "
        "\"verdict\": {}, \"found\": {}, \"as_expected\": {}, \"reproduce\": {}}}",
        items.empty() ? "" : ",", quoted(kept.regression.name), quoted(kept.regression.guards),
        quoted(kept.regression.clause), quoted(result.report.name),
        quoted(expectation_of(kept.regression)), quoted(report::name_of(result.report.verdict)),
        quoted(result.found), result.as_expected, quoted(result.report.replay_command));
  }
  return format("{{\n  \"as_expected\": {},\n  \"failed\": {},\n  \"regressions\": [{}\n  ]\n}}\n",
                good, all.size() - good, items);
}

/// The first of 3, 1, 2 and 0 that occurred.
int exit_code_of_all(const std::vector<Kept>& all) {
  int code = 0;
  for (const auto& kept : all) {
    if (kept.result->as_expected) continue;
    const auto verdict = kept.result->report.verdict;
    if (verdict == report::Verdict::nondeterministic) return 3;
    if (verdict != report::Verdict::unknown) code = 1;
    if (verdict == report::Verdict::unknown && code == 0) code = 2;
  }
  return code;
}

}  // namespace

int regressions_command(const Settings& settings, const Catalog& catalog) {
  const auto folder = folder_of(settings, catalog);
  if (!folder)
    return bad_input(
        format("regressions: no folder of the library has regressions/{}", regressions_file));
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  auto all = load_all(*folder, catalog);
  if (!all) return exit_bad_input;

  const auto perform = [&all](std::uint64_t number) {
    const auto& kept = (*all)[number];
    return report::json_report(
        run(kept.scenario, {.seed = kept.regression.seed, .strategy = kept.strategy}).report);
  };
  const auto tell = [&](std::uint64_t number, const Result<std::string>& json) {
    auto& kept = (*all)[number];
    auto report = json ? parse_result(*json)
                       : report_of_dead_run(kept.scenario, kept.regression.seed, kept.strategy,
                                            json.error().message);
    LOGQUAKE_CHECK(report.ok(), "a worker delivers a report");
    kept.result = judge(kept.regression, std::move(*report));
    if (settings.format != "json") print(line_of(kept));
    return true;
  };
  run_all<std::string>({arguments->jobs_or_all(), arguments->patience.value_or(300s)}, all->size(),
                       perform, {.wants_more = tell});

  if (settings.format == "json") {
    print(as_json(*all));
  } else {
    std::size_t good = 0;
    for (const auto& kept : *all) good += kept.result->as_expected ? 1 : 0;
    print(format("{} of {} as expected\n", good, all->size()));
  }
  return exit_code_of_all(*all);
}

}  // namespace logquake::scenario
