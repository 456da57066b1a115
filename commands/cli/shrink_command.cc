// shrink: the smallest scenario that fails as a run did, with a line that says how far it is.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/interruption.h"
#include "commands/cli/named_run.h"
#include "commands/cli/program_gate.h"
#include "commands/cli/status_line.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/hunt/program_runs.h"
#include "harness/inspect/run_directory.h"
#include "harness/process/worker_pool.h"
#include "harness/scenario/program_tables.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/shrunk_story.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr int exit_did_not_fail = 2;

/// "118 of 1000 candidates, 9s of 2m00s of CPU time, 3 fault steps, 6 operations in 29s of 12 fault
/// steps, 901 operations in 3m".
std::string progress_text(const ShrinkProgress& progress, const ShrinkRequest& request) {
  return format("{} of {} candidates, {} of {} of CPU time, {} of {}", progress.runs,
                request.most_runs, clock_text(progress.cpu), clock_text(request.most_cpu),
                to_text(progress.best), to_text(progress.before));
}

std::string_view name_of(ShrinkEnd end) {
  switch (end) {
    case ShrinkEnd::minimal:
      return "minimal";
    case ShrinkEnd::runs:
      return "runs";
    case ShrinkEnd::cpu:
      return "cpu";
    case ShrinkEnd::time:
      return "time";
    case ShrinkEnd::interrupted:
      return "interrupted";
  }
  return "";
}

std::string to_json(const Shrunk& shrunk, const std::string& directory) {
  const auto size = [](const ScenarioSize& of) {
    return OrderedJson{{"steps", of.steps},
                       {"operations", of.operations},
                       {"length_seconds", static_cast<double>(of.length / 1ms) / 1000}};
  };
  const OrderedJson out = {{"directory", directory},
                           {"name", shrunk.report.name},
                           {"scenario", shrunk.scenario.name},
                           {"seed", shrunk.seed},
                           {"checker", shrunk.failure.checker},
                           {"clause", shrunk.failure.clause},
                           {"message", shrunk.failure.message},
                           {"before", size(shrunk.before)},
                           {"after", size(shrunk.after)},
                           {"minimal", shrunk.end == ShrinkEnd::minimal},
                           {"interrupted", shrunk.end == ShrinkEnd::interrupted},
                           {"end", name_of(shrunk.end)},
                           {"runs", shrunk.runs},
                           {"cpu_seconds", static_cast<double>(shrunk.cpu / 1ms) / 1000},
                           {"seconds", static_cast<double>(shrunk.wall / 1ms) / 1000},
                           {"taken", shrunk.taken}};
  return printed_json(out, 2) + "\n";
}

ShrinkRequest request_for(const Arguments& arguments, const Scenario& scenario) {
  ShrinkRequest request;
  if (has_programs(scenario.document)) {
    // Chosen: 30 runs of a JVM, which are enough to find the faults that matter.
    request.most_cpu = 300s;
    request.time = patience_with_programs;
    request.patience = patience_with_programs;
  }
  request.jobs = arguments.jobs_or_all();
  request.time = arguments.time.value_or(request.time);
  request.most_cpu = arguments.cpu.value_or(request.most_cpu);
  request.most_runs = arguments.runs.value_or(request.most_runs);
  return request;
}

/// The whole of it, told and written in a child: the failure may be the death of its process.
Status keep(const Shrunk& shrunk, const Catalog& catalog, const std::string& path,
            report::PageSize size, std::string& story) {
  // Chosen: a dozen runs, recorded.
  const Duration patience = has_programs(shrunk.scenario.document) ? patience_with_programs : 300s;
  const auto told = run_in_child(
      [&] {
        const auto files = files_of_shrunk(shrunk, catalog, size);
        const auto written = write_directory(path, files);
        return written ? files.back().second : std::string();
      },
      patience);
  story = told.payload;
  if (told.how == WorkResult::How::delivered && !story.empty()) return {};
  story = story_of(shrunk, shrunk.report, std::nullopt);
  auto files = files_so_far(shrunk.scenario, shrunk.report);
  files.front().second = annotated_toml(shrunk.scenario, shrunk.failure, shrunk.report.name);
  files.emplace_back("story.md", story);
  return write_directory(path, files);
}

}  // namespace

int shrink_run(const std::string& subject, const std::string& path, const Settings& settings,
               const Catalog& catalog, std::string& told) {
  const auto named = find_named_run("shrink", subject, catalog);
  if (!named || !can_start_programs(named->scenario, named->files.scenario_path()))
    return exit_bad_input;
  Destination destination;
  if (const int code = destination.claim(path, named->scenario.name + "-shrunk"); code != 0)
    return code;
  const int code = shrink_into(*named, destination.path(), settings, catalog, told);
  if (code == 0) destination.make_latest();
  return code;
}

int shrink_into(const NamedRun& named, const std::string& path, const Settings& settings,
                const Catalog& catalog, std::string& told) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  auto request = request_for(*arguments, named.scenario);
  const auto secrets = secrets_of(named.scenario.document);
  request.shrinks_cluster = settings.shrinks_cluster;
  request.asked_for = path + "/scenario.toml";

  Status kept;
  const Interruption interruption;
  StatusLine line;
  auto shrunk = shrink(
      named.scenario, catalog, named.name.seed, named.name.strategy, request,
      {.progress =
           [&](const ShrinkProgress& progress) {
             if (!progress.news.empty())
               line.say(format("{}: {}", to_text(progress.best), secrets.hide(progress.news)));
             line.show(progress.elapsed, [&] { return progress_text(progress, request); });
             return !Interruption::has_come();
           },
       .better =
           [&](const Scenario& scenario, const report::RunReport& report) {
             kept = write_directory(path, files_so_far(scenario, report));
           }});
  line.end();
  if (!shrunk) {
    if (shrunk.error().code != ErrorCode::not_found) return bad_input(shrunk.error().message);
    print_error(format("logquake: shrink: {}\n", shrunk.error().message));
    return exit_did_not_fail;
  }
  for (auto& change : shrunk->taken) change = secrets.hide(change);
  std::string story;
  kept = keep(*shrunk, catalog, path, page_size_of(settings), story);
  if (!kept) return harness_trouble(kept.error().message);
  told = settings.format == "json"
             ? to_json(*shrunk, path)
             : format("{}/scenario.toml\n{}/report.html\n\n{}", path, path, plain_story(story));
  return 0;
}

int shrink_command(const Settings& settings, const Catalog& catalog) {
  if (!read_arguments(settings)) return exit_bad_input;
  std::string told;
  const int code = shrink_run(settings.subject, settings.out, settings, catalog, told);
  print(told);
  return code;
}

}  // namespace logquake::scenario
