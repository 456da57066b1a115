// replay and report: a run that is there already, once more.
#include <filesystem>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/named_run.h"
#include "commands/cli/program_gate.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/hunt/hunt_page.h"
#include "harness/hunt/hunt_text.h"
#include "harness/hunt/merge.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/event_story.h"
#include "harness/inspect/page_views.h"
#include "harness/inspect/run_directory.h"
#include "harness/inspect/stored_files.h"
#include "harness/process/worker_pool.h"
#include "harness/run/break_point.h"
#include "harness/run/failure.h"
#include "harness/run/runner.h"
#include "harness/scenario/kit_choice.h"
#include "reports/html/html_report.h"
#include "reports/machine/json_report.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

RunRequest request_for(const NamedRun& named) {
  RunRequest request;
  request.seed = named.name.seed;
  request.strategy = named.name.strategy;
  return request;
}

/// Prints the story around one event of the run.
int tell_around(const NamedRun& named, const Arguments& arguments, const Settings& settings) {
  const auto event = *arguments.around;
  // The first byte of the payload tells a story from what is wrong.
  const auto work = [&]() -> std::string {
    EventWitness witness(event);
    auto request = request_for(named);
    request.record = true;
    request.keep = sim::Level::trace;
    request.watch = [&witness](sim::Simulation& simulation) { witness.watch(simulation); };
    auto replayed =
        run(named.scenario, request, replay_unless_allowed(named.program_journal.get()));
    note_change(named.recording, replayed.report);
    const auto story = witness.story(replayed);
    if (!story) return "?" + format("replay --around: {}", story.error().message);
    return "+" + (settings.format == "json" ? to_json(*story) : to_text(*story));
  };
  const auto result = run_in_child(work, arguments.patience.value_or(1h));
  if (result.how != WorkResult::How::delivered) {
    return bad_input(
        format("replay --around {}: the run does not finish: {}; `replay --trace` records the "
               "events up to that point",
               event, result.last_words));
  }
  if (result.payload.front() == '?') return bad_input(result.payload.substr(1));
  print(std::string_view(result.payload).substr(1));
  return 0;
}

/// Runs in this process and stops at one event.
int break_at(const NamedRun& named, sim::EventId event, const Settings& settings) {
  BreakPoint point(event, [&](const std::string& where) {
    print_error(format("logquake: {}\n", secrets_of(named.scenario.document).hide(where)));
    if (is_debugged()) return;
    print_error(
        format("logquake: no debugger is attached, so the run continues; to stop here:\n  gdb -ex "
               "run --args logquake replay '{}' --break-at {}{}\n(`up` leads to the program's own "
               "code; `break logquake_break_at` stops here too)\n",
               settings.subject, event, settings.allow_programs ? " --allow-programs" : ""));
  });
  auto request = request_for(named);
  request.watch = [&point](sim::Simulation& simulation) { point.watch(simulation); };
  auto result = run(named.scenario, request, replay_unless_allowed(named.program_journal.get()));
  note_change(named.recording, result.report);
  if (!point.was_hit()) {
    return bad_input(
        format("replay --break-at: the run has no event {}: it has {}, numbered from 1", event,
               result.report.events));
  }
  print(format("{}: the run finished: {}\n", report::name_of(result.report.verdict),
               result.report.stop));
  return exit_code_of(result.report.verdict);
}

/// Those of the kit that the stored scenario is of; none where it can no longer be read.
report::Threads threads_of(const StoredRun& stored, const Catalog& catalog) {
  Problems problems("scenario.toml");
  const auto document = parse_document(stored.scenario_toml, problems);
  if (!document) return {};
  TableReader root(*document, "", problems);
  const auto* kit = choose_kit(root, catalog);
  root.everything();
  return kit == nullptr ? report::Threads() : kit->threads();
}

}  // namespace

int replay_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const int modes =
      (settings.trace ? 1 : 0) + (arguments->around ? 1 : 0) + (arguments->break_at ? 1 : 0);
  if (modes > 1)
    return bad_input("replay: expected one of --trace, --around and --break-at at a time");
  auto named = find_named_run("replay", settings.subject, catalog);
  if (!named) return exit_bad_input;
  // A journal always agrees with itself.
  if (settings.check_determinism &&
      !can_start_programs(named->scenario, named->files.scenario_path()))
    return exit_bad_input;
  if (!can_replay_programs(*named)) return exit_bad_input;
  if (arguments->around) return tell_around(*named, *arguments, settings);
  if (arguments->break_at) return break_at(*named, *arguments->break_at, settings);
  KeptRun kept;
  kept.seed = named->name.seed;
  kept.strategy = named->name.strategy;
  kept.expected_fingerprint = named->expected_fingerprint();
  kept.expected_verdict = named->recording.verdict;
  kept.has_other_scenario = named->recording.has_other_scenario;
  kept.program_journal = named->program_journal.get();
  return run_and_keep(named->scenario, kept, settings);
}

int report_command(const Settings& settings, const Catalog& catalog) {
  const auto folder = settings.subject.empty() ? std::string("store/latest") : settings.subject;
  std::error_code ignored;
  if (std::filesystem::exists(folder + "/hunt.json", ignored)) {
    if (settings.format != "json") {
      const auto hunt = report_in(folder);
      if (!hunt) return bad_input(format("report: {}", hunt.error().message));
      // A hunt on a read-only disk can still be read.
      if (const auto page = folder + "/hunt.html"; replace_file(page, hunt_page(*hunt))) {
        print(page + "\n");
      } else {
        print_error(format("logquake: warning: {}: cannot be written\n", page));
      }
      print(to_text(*hunt, settings.coverage));
      return 0;
    }
    const auto text = read_stored_file(folder, "hunt.json");
    if (!text) return bad_input(format("report: {}", text.error().message));
    print(secrets_of_hunt(folder).hide_in_json(*text));
    return 0;
  }
  if (std::filesystem::exists(folder + "/verdict.json", ignored)) {
    return bad_input(format("report: {0} holds a served session; `{1} replay {0}` makes its report",
                            folder, catalog.program()));
  }
  auto stored = read_run_directory(folder);
  if (!stored) return bad_input(format("report: {}", stored.error().message));
  stored->report.threads = threads_of(*stored, catalog);
  const auto clauses = cited_clauses(stored->report, &catalog);
  const auto views = views_for(stored->scenario_toml, catalog);
  const report::PageOptions options{.size = page_size_of(settings),
                                    .scenario = carried(stored->files)};
  const auto page = report::html_page(stored->report, clauses, views, options);
  const auto path = folder + "/report.html";
  if (!replace_file(path, page)) return harness_trouble(format("{}: cannot be written", path));
  print_report(told_run(settings, stored->report, folder, &catalog));
  return 0;
}

}  // namespace logquake::scenario
