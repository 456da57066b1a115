// check and run: one run of one scenario; how a run is performed, kept and told.
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <memory>

#include "commands/advise/actions.h"
#include "commands/cli/arguments.h"
#include "commands/cli/cause_tests.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/interruption.h"
#include "commands/cli/program_gate.h"
#include "commands/lesson/lesson_proof.h"
#include "commands/play/run_link.h"
#include "harness/document/document_secrets.h"
#include "harness/document/json_fields.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/missing_facts.h"
#include "harness/inspect/page_views.h"
#include "harness/inspect/real_run_files.h"
#include "harness/inspect/run_directory.h"
#include "harness/inspect/trace_file.h"
#include "harness/process/process_limits.h"
#include "harness/process/worker_pool.h"
#include "harness/programs/disk_export.h"
#include "harness/programs/real_host.h"
#include "harness/run/allow_programs.h"
#include "harness/run/determinism.h"
#include "harness/run/failure.h"
#include "harness/run/program_difference.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/fault_reader.h"
#include "harness/scenario/program_tables.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "reports/text/brief_report.h"
#include "reports/text/pipeline_text.h"
#include "reports/text/text_report.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

bool wants_json(const Settings& settings) { return settings.format == "json"; }

/// Facts and messages are written while the run runs, and join the other files at its end.
class GrowingFiles {
 public:
  explicit GrowingFiles(const Destination& destination) : destination_(destination) {}
  std::string trace() const { return destination_.work_path("trace.jsonl"); }
  std::string messages() const { return destination_.work_path("messages.jsonl"); }

  Status keep_with(const std::vector<NamedFile>& others) const {
    std::vector<NamedFile> grown{{"trace.jsonl", trace()}};
    std::error_code ignored;
    if (std::filesystem::file_size(messages(), ignored) != 0)
      grown.emplace_back("messages.jsonl", messages());
    auto written = write_directory(destination_.path(), others, grown);
    if (written) destination_.make_latest();
    return written;
  }

 private:
  const Destination& destination_;
};

/// What a child delivers instead of a story.
std::string trouble_of(const Error& error) {
  return static_cast<char>(exit_harness_trouble) + format("logquake: {}\n", error.message);
}

/// Why the run's process died, and for one that had no room left how it gets more.
std::string with_way_out(std::string last_words) {
  if (!last_words.starts_with(no_memory)) return last_words;
  return last_words + "; `--memory 16GiB` raises the limit";
}

/// A fingerprint other than the recorded one: either the run differs from itself, or logquake has
/// changed since. A second run tells.
void compare(const KeptRun& kept, const Scenario& scenario, const RunRequest& request,
             report::RunReport& report) {
  if (!kept.expected_fingerprint || report.verdict == report::Verdict::crashed) return;
  if (report.fingerprint == *kept.expected_fingerprint) return;
  const auto found =
      format("the fingerprint is {}, but {} was recorded", report::hex(report.fingerprint),
             report::hex(*kept.expected_fingerprint));
  const auto again = run(scenario, {.seed = request.seed, .strategy = request.strategy});
  if (again.report.fingerprint == report.fingerprint) return;
  report.verdict = report::Verdict::nondeterministic;
  report.stop = Phrase("{}, and a second run has {} (--check-determinism shows where they diverge)",
                       found, report::hex(again.report.fingerprint));
}

/// Runs or replays the programs, and explains a result other than the recorded one.
RunResult run_with_programs(const Scenario& scenario, const RunRequest& request,
                            const KeptRun& kept, bool check_determinism, ProgramJournal& journal) {
  auto journals = replay_unless_allowed(kept.program_journal);
  if (journals.replay == nullptr) journals.record = &journal;
  auto result = run(scenario, request, journals);
  auto& report = result.report;
  const bool has_changed =
      kept.expected_fingerprint.value_or(report.fingerprint) != report.fingerprint;
  const bool was_nondeterministic = kept.expected_verdict == report::Verdict::nondeterministic;
  if (journals.replay != nullptr) {
    if (was_nondeterministic && !has_changed) {
      report.stop = Phrase(
          "the journal holds the first of two runs that differed; by itself its verdict is {}",
          name_of(report.verdict));
      report.verdict = report::Verdict::nondeterministic;
      report.replay_command += " --check-determinism";
    }
    return result;
  }
  if (check_determinism || has_changed || was_nondeterministic)
    verify_by_repeating(scenario, request, journal, report);
  if (kept.program_journal == nullptr || report.verdict == report::Verdict::nondeterministic)
    return result;
  if (const auto difference =
          first_difference(*kept.program_journal, journal, secrets_of(scenario.document))) {
    print_error(
        format("logquake: a program, a file that it reads, or the computer has changed since the "
               "recording; {}\n",
               difference->text("recorded", "now")));
  }
  return result;
}

/// Performs the run. `files` gets what it leaves besides its trace and report.
RunResult perform_kept_run(const Scenario& scenario, const RunRequest& request, const KeptRun& kept,
                           bool check_determinism, std::vector<NamedFile>& files) {
  if (has_programs(scenario.document)) {
    ProgramJournal journal;
    auto result = run_with_programs(scenario, request, kept, check_determinism, journal);
    // All of a replayed journal is kept, also what a diverging replay did not reach.
    const auto* replayed = replay_unless_allowed(kept.program_journal).replay;
    files.emplace_back(program_journal_file, (replayed != nullptr ? *replayed : journal).encode());
    add_server_log(scenario, replayed != nullptr ? *replayed : journal, files);
    return result;
  }
  auto result = check_determinism ? run_twice(scenario, request) : run(scenario, request);
  compare(kept, scenario, request, result.report);
  return result;
}

/// What is left of a run whose process did not come to its end.
RunResult dead_run(const Scenario& scenario, const KeptRun& kept, const sim::Strategy& strategy,
                   const std::string& last_words, bool is_interrupted) {
  RunResult dead;
  dead.report = report_of_dead_run(scenario, kept.seed, strategy,
                                   is_interrupted ? "interrupted" : with_way_out(last_words));
  if (is_interrupted) dead.report.verdict = report::Verdict::unknown;
  dead.plan = plan_for(scenario, kept.seed);
  return dead;
}

/// Creates the folder. Returns what is wrong, or an empty text.
std::string prepare_disk_export(const Scenario& scenario, const Settings& settings) {
  namespace fs = std::filesystem;
  const auto& folder = settings.export_disks;
  if (folder.empty()) return {};
  if (!has_programs(scenario.document) || !AllowPrograms::is_active())
    return "only real servers and programs have files, and they must run: it needs "
           "--allow-programs";
  std::error_code trouble;
  const auto whole = [&trouble](const std::string& path) {
    return (fs::weakly_canonical(fs::absolute(path, trouble), trouble) / "").string();
  };
  if (!settings.out.empty() && whole(folder).starts_with(whole(settings.out)))
    return "expected a folder outside --out";
  fs::create_directories(folder, trouble);
  if (trouble) return format("{}: {}", folder, trouble.message());
  return fs::is_empty(folder, trouble) ? "" : format("{}: expected a new or empty folder", folder);
}

/// As run_and_keep(); `signal` becomes the one that has interrupted it.
int run_keep_and_tell(const Scenario& scenario, const KeptRun& kept, const Settings& settings,
                      int& signal) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  constexpr std::int64_t usual_memory = std::int64_t{8} << 30;  // of which most need a hundredth
  constexpr std::size_t most_kept = 200'000;  // chosen: 400 MB; more would not fit into a page
  const auto patience = arguments->patience.value_or(1h);
  if (settings.trace && settings.check_determinism)
    return bad_input("--trace writes one run, and --check-determinism runs twice: leave one out");
  if (const auto problem = prepare_disk_export(scenario, settings); !problem.empty())
    return bad_input("--export-disks: " + problem);
  Destination destination;
  if (const int code = destination.claim(settings.out, scenario.name); code != 0) return code;
  const GrowingFiles files(destination);
  const report::Recording recording{kept.expected_verdict, kept.expected_fingerprint,
                                    kept.has_other_scenario};
  const report::PageOptions page{.size = page_size_of(settings)};
  const auto strategy = kept.strategy.value_or(strategy_for(scenario, kept.seed));
  // The first byte of the payload is the exit code.
  const auto work = [&]() -> std::string {
    RunRequest request{.seed = kept.seed,
                       .strategy = strategy,
                       .record = true,
                       .keep = arguments->keep.value_or(sim::Level::debug),
                       .log = arguments->log,
                       .most_kept = most_kept};
    const auto trace = TraceFile::create(files.trace());
    if (!trace) return trouble_of(trace.error());
    const auto messages = TraceFile::create(files.messages());
    if (!messages) return trouble_of(messages.error());
    if (settings.trace) {
      request.watch = [&](sim::Simulation& simulation) {
        (*trace)->watch_hiding(simulation, secrets_of(scenario.document));
      };
    } else {
      request.on_fact = [&trace](const sim::RecordedFact& fact) { (*trace)->add(fact); };
    }
    request.on_message = [&messages](const auto& message) { (*messages)->add(message); };
    std::vector<NamedFile> others;
    Status exported;
    std::optional<AllowPrograms> exporting;
    if (!settings.export_disks.empty())
      exporting.emplace([&, hosts = real_program_hosts()] {
        return exporting_disks(hosts(), settings.export_disks, exported);
      });
    auto result = perform_kept_run(scenario, request, kept, settings.check_determinism, others);
    exporting.reset();
    // A link's scenario is in no file but the one that is stored here.
    if (is_run_link(settings.subject))
      result.report.replay_command =
          format("{} replay {}", shell_quoted(scenario.catalog->program()),
                 shell_quoted(destination.path()));
    note_change(recording, result.report);
    if (const auto closed = (*trace)->close(); !closed) return trouble_of(closed.error());
    if (const auto closed = (*messages)->close(); !closed) return trouble_of(closed.error());
    advice::add_actions(scenario, result.report);
    // They must not use up the patience, which would turn the run into a hang.
    if (settings.command == "run" && !settings.no_experiments && !settings.in_process)
      test_worst_harm(scenario, strategy, patience / 2 - 2 * result.report.wall, result.report);
    const auto needed = views_of(*scenario.kit).kinds;
    if (const auto read = read_missing_facts(files.trace(), request.keep, result.report, needed);
        !read)
      return trouble_of(read.error());
    for (auto& file : files_beside_trace(scenario, result, page)) others.push_back(std::move(file));
    if (const auto written = files.keep_with(others); !written) return trouble_of(written.error());
    if (!exported) return trouble_of(exported.error());
    const auto told = told_run(settings, result.report, destination.path(), scenario.catalog);
    return static_cast<char>(exit_code_of(result.report.verdict)) +
           (wants_json(settings) ? with_environment(scenario, told) : told);
  };
  std::string payload;
  if (settings.in_process) {
    const RealTimeLimit limit(patience);
    payload = work();
  } else {
    const Interruption interruption;
    const auto began = std::chrono::steady_clock::now();
    auto result = run_in_child(work, patience, arguments->memory.value_or(usual_memory),
                               [] { return !Interruption::has_come(); });
    signal = Interruption::signal();
    payload = std::move(result.payload);
    if (result.how != WorkResult::How::delivered) {
      auto dead = dead_run(scenario, kept, strategy, result.last_words, signal != 0);
      for (const auto& path : {files.trace(), files.messages()}) end_trace_of_dead_run(path);
      count_trace_of_dead_run(files.trace(), dead.report);
      dead.report.wall = std::chrono::steady_clock::now() - began;
      if (signal == 0) note_change(recording, dead.report);
      const auto written = files.keep_with(files_beside_trace(scenario, dead, page));
      payload = !written ? trouble_of(written.error())
                         : static_cast<char>(exit_code_of(dead.report.verdict)) +
                               told_run(settings, dead.report, destination.path());
    }
  }
  const int code = static_cast<unsigned char>(payload.front());
  if (code == exit_harness_trouble) {
    print_error(std::string_view(payload).substr(1));
  } else {
    print_report(std::string_view(payload).substr(1));
  }
  return code;
}

}  // namespace

std::string told_run(const Settings& settings, const report::RunReport& report,
                     const std::string& path, const Catalog* catalog) {
  if (wants_json(settings)) return report::json_report(report);
  report::TextOptions options;
  options.clauses = cited_clauses(report, catalog);
  options.colour = ::isatty(STDOUT_FILENO) == 1;
  options.columns = columns_to_print();
  options.is_full = settings.full;
  // The text's last line stays last: it is the way back.
  constexpr std::size_t screen = 30;
  return format("report: {}/report.html\n{}", report::readable(path),
                settings.full ? report::text_report(report, options)
                              : report::brief_report(report, options, screen - 1));
}

int check_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const auto scenario = load(settings, catalog);
  if (!scenario) return exit_bad_input;
  if (scenario->lesson) {
    std::string ignored;
    Problems problems(find_scenario(settings.subject, catalog, ignored).value_or(settings.subject));
    inspect_lesson(*scenario, problems);
    print_error(problems.to_text());
    if (!problems.empty()) return exit_bad_input;
  }
  const auto seed = arguments->seed.value_or(1);
  const auto plan = plan_for(*scenario, seed);
  if (wants_json(settings)) {
    print(format(
        "{{\"scenario\": {}, \"content_hash\": {}, \"kit\": {}, \"steps\": {}, \"pipeline\": "
        "{}}}\n",
        json_quoted(scenario->name), json_quoted(report::hex(scenario->content_hash())),
        json_quoted(scenario->kit->name()), plan.steps.size(), json_line(pipeline_of(*scenario))));
    return 0;
  }
  const auto secrets = secrets_of(scenario->document);
  const auto shown = [&secrets](const std::string& text) {
    return report::readable(secrets.hide(text));
  };
  print(format("{}: {}\n", shown(scenario->name),
               scenario->about.empty() ? "good" : shown(scenario->about)));
  print(format("  plugin {}, workload for {}, then at most {} to converge\n", scenario->kit->name(),
               logquake::to_text(scenario->length), logquake::to_text(scenario->settle)));
  if (const auto covers = covers_of(*scenario); scenario->document.find(covers_key) != nullptr)
    print(report::readable_lines(report::covers_list(covers), "  "));
  const auto of_seed = for_seed(*scenario, seed);
  print(report::pipeline_text(pipeline_of(of_seed ? *of_seed : *scenario)));
  constexpr std::size_t columns = 106;  // chosen: with its indent as wide as reports
  auto promises =
      format("{} will run{}", report::counted(std::ssize(scenario->checkers), "checker"),
             settings.full ? ":" : "; --full lists them");
  for (const auto& checker : scenario->checkers)
    promises += settings.full ? " " + checker.name : "";
  print("  " + report::wrapped(promises, columns, "    "));
  const auto settings_drawn = drawn_settings(scenario->swarm, seed);
  if (!settings_drawn.empty()) print(format("\n  settings of seed {}:", seed));
  for (const auto& setting : settings_drawn)
    print(format("\n       {}", shown(to_string(setting))));
  print(format("\n  fault plan of seed {}:{}\n", seed, plan.steps.empty() ? " no faults" : ""));
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    const auto& step = plan.steps[at];
    const bool drawn = at >= scenario->plan.steps.size() &&
                       at + scenario->branch_plan.steps.size() < plan.steps.size();
    print(format("  {:>3}  {}: {}{}{}\n", at, shown(sim::sentence_of(step.when)),
                 shown(sim::sentence_of(step.what)),
                 step.probability == Ratio{1, 1}
                     ? ""
                     : format(" (probability {})", to_string(step.probability)),
                 drawn ? " (random)" : ""));
  }
  return 0;
}

int run_and_keep(const Scenario& scenario, const KeptRun& kept, const Settings& settings) {
  int signal = 0;
  const int code = run_keep_and_tell(scenario, kept, settings, signal);
  if (signal != 0) ::raise(signal);  // whoever asked us to end sees that we did
  return code;
}

int run_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  KeptRun kept;
  kept.seed = arguments->seed.value_or(kept.seed);
  kept.strategy = arguments->strategy;
  const auto scenario = load(settings, catalog);
  if (!scenario || !can_start_programs(*scenario)) return exit_bad_input;
  return run_and_keep(*scenario, kept, settings);
}

}  // namespace logquake::scenario
