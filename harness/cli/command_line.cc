#include "harness/cli/command_line.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>

#include "harness/cli/commands.h"
#include "harness/cli/flags.h"
#include "harness/cli/init_command.h"
#include "harness/document/suggestion.h"
#include "harness/run/runner.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view overview =
    R"(logquake runs distributed systems in one process, under faults, the same way every time.

A scenario says what is simulated, which load it gets, which faults strike and what must hold. A run is
(scenario, seed): it passes or breaks a promise, and comes back bit for bit from its seed.)";

constexpr std::string_view examples = R"(
Begin here:
  logquake init                                a scenario from your compose file, connectors and SQL
  logquake list                                what there is to run
  logquake run gossip --seed 7                 one run, its story and a report to open in a browser
  logquake hunt gossip --seeds 1..300          three hundred seeds, each with other faults
  logquake hunt gossip --defect gossip.skip-anti-entropy
                                               the same with a planted bug: it is found
  logquake replay store/latest                 the last run, or failure of a hunt, bit for bit
  logquake shrink store/latest                 the smallest story of a run, or hunt, that failed
  logquake regressions                         what once went wrong, again
  logquake lesson                              predict what happens, see it, mend it
  logquake serve                               a platform for kcat, mariadb and curl, whose links can be cut

The pipeline of the tutorials (database, Kafka Connect, Kafka, Connect, database):
  logquake run users-table-to-replica --seed 1
  logquake hunt users-table-to-replica --seeds 1..300 --defect replica.skip-truncation

Exit codes: 0 passed, 1 violated or crashed, 2 unknown, 3 nondeterministic, 4 bad input, 125 harness trouble.
Every failure ends with the command that brings it back.
Every flag has an environment twin: --check-determinism is LOGQUAKE_CHECK_DETERMINISM. LOGQUAKE_LIBRARY names
one more folder of scenarios.)";

struct Command {
  std::string name;
  std::string about;
  std::string subject;  // the positional's name, "" for none
  std::string subject_about;
  bool subject_required;
  std::vector<std::string_view> flags;  // by their names in flags.cc
  std::string examples;
  int (*run)(const Settings&, const Catalog&);
  bool takes_several = false;  // subjects
};

std::vector<Command> all_commands() {
  return {
      {"list",
       "What there is: scenarios, defects, probes, kits, keys, workloads, checkers, faults, "
       "strategies",
       "WHAT",
       "what to list; default: scenarios. A name after keys, workloads or checkers lists its keys",
       false,
       {"format"},
       "\nExamples:\n  logquake list\n  logquake list defects --format json\n"
       "  logquake list workloads produce",
       list_command,
       true},
      {"explain",
       "Says what a clause means, what watches it and which defect breaks it",
       "CLAUSE",
       "K-INV-2, for example, or a word that clauses have; default: all",
       false,
       {"format"},
       "\nExamples:\n  logquake explain K-INV-2\n  logquake explain acks",
       explain_command},
      {"init",
       "Writes a scenario for a project's compose file, connectors, SQL and application settings",
       "FOLDER",
       "the project; default: the current folder. An empty one gets an example",
       false,
       {},
       "\nIt writes FOLDER/logquake.toml, and overwrites nothing.\n\nExample:\n  logquake init\n"
       "  logquake hunt logquake.toml",
       init_command},
      {"check",
       "Reads a scenario, tells every problem in it and prints its plan of faults",
       "SCENARIO",
       "a library scenario, or a path to a file",
       true,
       {"seed", "set", "defect", "forbid", "format"},
       "\nExamples:\n  logquake check gossip --seed 7\n  logquake check ./mine.toml --set "
       "length=30s",
       check_command},
      {"run",
       "Runs a scenario once, tells the story and writes a run directory",
       "SCENARIO",
       "a library scenario, or a path to a file",
       true,
       {"seed", "strategy", "set", "defect", "forbid", "out", "format", "check-determinism", "keep",
        "log", "patience", "memory", "in-process", "trace", "full", "page"},
       "\nExamples:\n  logquake run gossip --seed 7\n  logquake run ./mine.toml --set "
       "gossip.nodes=9 --out /tmp/mine\n"
       "  logquake run gossip --seed 7 --check-determinism",
       run_command},
      {"hunt",
       "Runs many seeds in worker processes and groups what fails",
       "SCENARIO",
       "library scenarios, or paths to files; each seed is run with every one",
       false,
       {"seeds",
        "jobs",
        "time",
        "until-fail",
        "strategy",
        "set",
        "defect",
        "forbid",
        "out",
        "resume",
        "shard",
        "format",
        "check-determinism",
        "patience",
        "memory",
        "require-probes",
        "annotations",
        "shrink",
        "coverage",
        "page"},
       "\nExamples:\n  logquake hunt gossip --seeds 1..300 --jobs 4\n  logquake hunt gossip --time "
       "10m\n"
       "  logquake hunt gossip --defect gossip.forget-after-restart --until-fail\n"
       "  logquake hunt --resume store/latest          goes on after an interruption\n"
       "  logquake hunt gossip --seeds 1..300 --shard 0/7 --out part-0",
       hunt_command,
       true},
      {"merge",
       "Joins the shards of a hunt into what one hunt would have left",
       "DIR",
       "the shards' directories",
       true,
       {"out", "format", "require-probes", "annotations", "coverage"},
       "\nExample:\n  logquake merge part-0 part-1 part-2 --out whole",
       merge_command,
       true},
      {"exam",
       "Hunts each defect until it is found, and tells what that took",
       "DEFECT",
       "defects of `logquake list defects`; default: all, and the anomalies that must show",
       false,
       {"swarms", "campaigns", "exam:seeds", "jobs", "time", "no-shrink", "out", "format",
        "patience"},
       "\nExamples:\n  logquake exam\n  logquake exam gossip.skip-anti-entropy --campaigns 1\n  "
       "logquake exam --format json --out /tmp/exam",
       exam_command,
       true},
      {"replay",
       "Brings a run back from its directory or its name, and compares the fingerprint",
       "RUN",
       "a run directory, a run's name (lq1:...), a hunt's directory: its first failure; or a "
       "served session's directory or journal",
       true,
       {"out", "format", "check-determinism", "keep", "log", "patience", "memory", "in-process",
        "trace", "around", "break-at", "full", "page"},
       "\nExamples:\n  logquake replay store/latest\n"
       "  logquake replay lq1:gossip,3fa2c1d08b7e91aa,seed=17,strategy=fifo\n"
       "  logquake replay store/latest --around 4711\n"
       "  gdb -ex run --args logquake replay store/latest --break-at 4711",
       replay_command},
      {"why",
       "Tells the way of one row, record, session or znode through all machines, and what it "
       "waited "
       "for",
       "RUN",
       "a run directory, a run's name (lq1:...), a hunt's directory: its first failure; or a "
       "scenario",
       true,
       {"seed", "strategy", "set", "defect", "patience", "full"},
       "\nExamples:\n  logquake why store/latest \"mydb.users id=25\"\n"
       "  logquake why store/latest \"my_topic_users-0 47\"\n"
       "  logquake why users-table-to-replica \"mydb.users id=25\" --seed 1\n"
       "  logquake why store/latest /controller",
       why_command},
      {"diff",
       "Shows where two runs part and what followed; exit code 1 where they do",
       "RUN",
       "a run directory, or a run's name (lq1:...)",
       true,
       {"html", "format", "patience", "page"},
       "\nExamples:\n  logquake diff store/latest "
       "lq1:gossip,3fa2c1d08b7e91aa,seed=17,strategy=fifo\n"
       "  logquake diff one two --html both.html       both runs on one time line, in a browser",
       diff_command},
      {"regressions",
       "Runs what once went wrong again, and compares with what is expected now",
       "DIRECTORY",
       "a folder with regressions.toml; default: the library's own",
       false,
       {"jobs", "format", "patience"},
       "\nExamples:\n  logquake regressions\n  logquake regressions ./regressions --jobs 4",
       regressions_command},
      {"shrink",
       "Makes a failing run small: the shortest plan and load that break the same promise",
       "RUN",
       "a run directory, a run's name (lq1:...), or a hunt's directory: its first failure",
       true,
       {"runs", "cpu", "shrink:time", "jobs", "out", "format", "page"},
       "\nExamples:\n  logquake shrink store/latest\n"
       "  logquake shrink lq1:gossip,3fa2c1d08b7e91aa,seed=17,strategy=fifo --runs 5000 --cpu 20m",
       shrink_command},
      {"report",
       "Tells a run once more and renews its report.html, or tells a hunt",
       "DIRECTORY",
       "the directory of a run or a hunt; default: store/latest",
       false,
       {"format", "coverage", "page", "full"},
       "\nExamples:\n  logquake report store/latest\n"
       "  logquake report store/latest --page small",
       report_command},
      {"lesson",
       "Teaches: predict what happens, see it, mend it",
       "LESSON",
       "a lesson's number or name; or `new FILE`, `test FILE`, `verify PROGRESS...`; default: what "
       "there is",
       false,
       {"answer", "check", "free", "hint", "solution", "reset", "lang", "from", "all",
        "lesson:seeds", "jobs", "page"},
       "\nExamples:\n  logquake lesson\n  logquake lesson 7\n  logquake lesson 7 --check\n"
       "  logquake lesson --lang ko                    한국어로 배우기\n"
       "  logquake lesson verify */progress.toml       for a teacher: who has solved what\n"
       "  logquake lesson new ./mine.toml --from gossip\n  logquake lesson test ./mine.toml",
       lesson_command,
       true},
      {"serve",
       "Opens a simulated platform to real clients: kcat, Kafka's tools, mariadb, curl, your own",
       "SCENARIO",
       "a library scenario, or a path to a file; default: platform",
       false,
       {"bind", "ports", "speed", "ready-file", "until-eof", "serve:memory", "seed", "set",
        "defect", "forbid", "out", "format"},
       "\nExamples:\n  logquake serve                               then: kcat -b localhost:9092 "
       "-L\n"
       "  logquake serve --set cluster.brokers=5 --speed 10x\n"
       "  logquake serve ./mine.toml --ports free --ready-file ready.json\n"
       "  logquake replay store/latest                 the session again, without its clients",
       serve_command},
      {"ctl",
       "Strikes a platform that is being served, or waits for it",
       "WORDS",
       "what to do",
       true,
       {"at"},
       R"(
Words:
  status                         machines, leaders, ISR, groups, connectors
  cut A B [for=10s]              nothing passes between two machines; `outside` is where your clients are
  kill X, power-off X, start X   X is a machine or a role: broker-2, controller, leader-of:orders-0, "any broker"
  pause X, resume X, isolate X, slow-disk X [200ms]
  stop-broker X                  in order, as systemctl does
  heal                           ends every fault and starts what is down
  wait "isr of orders-0 = 3"     any cell of `status`, with = != < <= > >=; [within 2m] of simulated time
  sleep 30s                      of simulated time
  end                            heals, judges, and tells the verdict
Each fault of `logquake list faults` is a word too, with its fields in their order or as NAME=VALUE.

Exit codes: 0 done, 1 it did not come or found nobody, 4 bad words; of `end` the verdict's.)",
       ctl_command,
       true},
      {"schema",
       "Prints the JSON schemas of result.json, trace.jsonl, messages.jsonl, hunt.json, "
       "hunt.jsonl, exam.json and "
       "of what is "
       "printed as JSON",
       "NAME",
       "what to print; without a name: the names",
       false,
       {},
       "\nExample:\n  logquake schema result",
       schema_command},
  };
}

/// Binds one flag to its place in the settings, where its environment twin goes too.
void add_flag(CLI::App& command, const Flag& flag, Settings& settings) {
  const auto name = flag.spelled();
  const std::string about(flag.about);
  CLI::Option* option = nullptr;
  if (const auto* text = std::get_if<std::string Settings::*>(&flag.target)) {
    option = command.add_option(name, settings.**text, about);
  } else if (const auto* truth = std::get_if<bool Settings::*>(&flag.target)) {
    option = command.add_flag(name, settings.**truth, about);
  } else if (const auto* several =
                 std::get_if<std::vector<std::string> Settings::*>(&flag.target)) {
    option = command.add_option(name, settings.**several, about)
                 ->expected(1)
                 ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  } else {
    // The text may be left out.
    auto& open = settings.*std::get<std::optional<std::string> Settings::*>(flag.target);
    option = command
                 .add_option_function<std::vector<std::string>>(
                     name,
                     [&open](const std::vector<std::string>& found) {
                       open = found.empty() ? std::string() : found.front();
                     },
                     about)
                 ->expected(0, 1);
  }
  option->envname(flag.environment_twin());
  if (!flag.type.empty()) option->type_name(std::string(flag.type));
  if (flag.separator != '\0') option->delimiter(flag.separator);
  if (flag.check != nullptr) option->check(flag.check);
}

/// A command or flag that does not exist: says which ones do.
int unknown_word(const CLI::App& app, int argc, char** argv, const CLI::ParseError& error) {
  std::string why = error.what();
  const auto commands = all_commands();
  if (constexpr std::string_view sign = "Could not convert: "; why.starts_with(sign)) {
    // "--in-process = maybe"
    const auto equals = std::min(why.find(" = "), why.size());
    why = format("{}: expected true or false, found \"{}\"",
                 why.substr(sign.size(), equals - sign.size()),
                 why.substr(std::min(equals + 3, why.size())));
  }
  if (argc > 1 && argv[1][0] != '-' && app.get_subcommands().empty()) {
    std::vector<std::string> names;
    for (const auto& command : commands) names.push_back(command.name);
    why = format("unknown command \"{}\"{}", argv[1], suggestion(argv[1], names));
  } else if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr &&
             !app.get_subcommands().empty()) {
    const auto* used = app.get_subcommands().front();
    std::vector<std::string> flags;
    for (const auto* option : used->get_options()) flags.push_back(option->get_name());
    for (const auto& extra : used->remaining()) {
      if (extra.starts_with('-')) {
        why = format("unknown flag \"{}\"{}", extra.substr(0, extra.find('=')),
                     suggestion(extra.substr(0, extra.find('=')), flags, 0));
        break;
      }
    }
  }
  return bad_input(
      format("{} (see `logquake{} --help`)", report::Secrets().hide(why),
             app.get_subcommands().empty() ? "" : " " + app.get_subcommands().front()->get_name()));
}

/// The exit code, unless what was to be told could not be: nobody may take silence for success.
int told(int code) {
  if (is_output_whole()) return code;
  return harness_trouble(format("cannot write to standard output: {}", std::strerror(errno)));
}

/// An environment twin holds one value; several are separated by line breaks. In a flag a line
/// break is part of the value.
void split_lines(std::vector<std::string>& values) {
  std::vector<std::string> split;
  for (const auto& value : values) {
    for (std::size_t start = 0; start <= value.size();) {
      const auto end = std::min(value.find('\n', start), value.size());
      if (end > start) split.push_back(value.substr(start, end - start));
      start = end + 1;
    }
  }
  values = std::move(split);
}

}  // namespace

int run_command_line(int argc, char** argv, const Catalog& catalog) {
  CLI::App app{std::string(overview), "logquake"};
  app.footer(std::string(examples));
  app.set_version_flag("--version", format("logquake {}", version()));
  app.require_subcommand(1);
  Settings settings;
  const auto commands = all_commands();
  std::vector<std::string> variables;
  for (const auto& command : commands) {
    auto* sub = app.add_subcommand(command.name, command.about);
    sub->footer(command.examples);
    auto* subject = command.takes_several
                        ? sub->add_option(command.subject, settings.subjects, command.subject_about)
                        : sub->add_option(command.subject, settings.subject, command.subject_about);
    subject->type_name(command.takes_several ? "..." : "");
    if (command.subject_required) subject->required();
    if (command.name == "diff") {
      sub->add_option("OTHER", settings.other, "the run to compare with")
          ->type_name("")
          ->required();
    }
    if (command.name == "why") {
      sub->add_option("THING", settings.other,
                      "its name: a table with a key or a column, a partition and an offset, a "
                      "session, a path")
          ->type_name("")
          ->required();
    }
    for (const auto name : command.flags) {
      const auto& flag = flag_named(name);
      add_flag(*sub, flag, settings);
      variables.push_back(flag.environment_twin());
    }
  }
  for (const auto& warning : unknown_variables(environ, variables)) {
    print_error(format("logquake: warning: {}\n", warning));
  }
  if (argc == 1) {
    print(app.help());
    return exit_bad_input;
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);
    return unknown_word(app, argc, argv, error);
  }
  if (const char* twin = std::getenv("LOGQUAKE_SET");
      twin != nullptr && settings.sets == std::vector<std::string>{twin})
    split_lines(settings.sets);
  std::erase(settings.sets, "");
  split_lines(settings.defects);
  for (const auto& name : settings.forbidden)
    settings.sets.push_back(std::string(forbid_assignment) + name);
  for (const auto& command : commands) {
    if (!app.got_subcommand(command.name)) continue;
    settings.command = command.name;
    return told(command.run(settings, catalog));
  }
  return exit_harness_trouble;
}

int run_command_line(int argc, char** argv, Catalog& catalog) {
  if (argc > 0 && argv[0][0] != '\0') catalog.call_program(argv[0]);
  return run_command_line(argc, argv, std::as_const(catalog));
}

void add_library_folders(Catalog& catalog, std::string source_folder) {
  namespace fs = std::filesystem;
  if (const char* folder = std::getenv("LOGQUAKE_LIBRARY"); folder != nullptr && *folder != '\0') {
    catalog.add_library(folder).add_lessons(folder);
  }
  std::error_code ignored;
  const auto binary = fs::read_symlink("/proc/self/exe", ignored);
  if (!ignored) {
    const auto installed = binary.parent_path().parent_path() / "share" / "logquake" / "library";
    if (fs::is_directory(installed, ignored)) catalog.add_library(installed.string());
    catalog.add_lessons((installed.parent_path() / "lessons").string());
  }
  catalog.add_lessons((fs::path(source_folder).parent_path() / "lessons").string());
  if (fs::is_directory(source_folder, ignored)) catalog.add_library(std::move(source_folder));
}

}  // namespace logquake::scenario
