#include "commands/cli/command_table.h"

#include "commands/cli/commands.h"
#include "commands/cli/confirm_command.h"
#include "commands/cli/init_command.h"

namespace logquake::scenario {
namespace {

constexpr CommandExample with_kafka(std::string_view words, std::string_view comment = {}) {
  return {words, comment, true};
}

constexpr std::string_view own_group = "Test your own pipeline";
constexpr std::string_view runs_group = "Run scenarios";
constexpr std::string_view study_group = "Study a run";
constexpr std::string_view outside_group = "Drive a platform from outside";
constexpr std::string_view help_group = "Lessons and reference";

int test_command(const Settings& settings, const Catalog& catalog) {
  const auto tester = catalog.service_tester();
  return tester != nullptr
             ? tester(settings, catalog)
             : bad_input("test: this program cannot test services; `logquake test` can");
}

}  // namespace

const std::vector<HelpTerm>& list_kinds() {
  static const std::vector<HelpTerm> table{
      {"scenarios", "the scenario library, grouped by system"},
      {"keys", "top-level keys and tables of a scenario file"},
      {"workloads", "workload types"},
      {"checkers", "checkers and the invariants they check"},
      {"faults", "faults and their fields"},
      {"roles", "ways to select the node that a fault is injected into"},
      {"events", "trace events that can trigger a fault, and their fields"},
      {"actions", "admin operations that a fault plan can run"},
      {"bars", "anomaly classes, for `--forbid`"},
      {"excuses", "the settings and faults that allow each anomaly"},
      {"defects", "bugs that `--defect` can inject"},
      {"probes", "coverage probes"},
      {"strategies", "task scheduling strategies"},
      {"yields", "points in the code where a task can be suspended"},
      {"buggify", "points in the code that take a rare but legal path at random"},
      {"kits", "the plugins of this program"}};
  return table;
}

const std::vector<Command>& all_commands() {
  constexpr bool required = true;
  constexpr bool optional = false;
  static const std::vector<Command> table{
      {.name = "test",
       .group = own_group,
       .about = "Run a project's services, learn what each input does, and find where a fault "
                "loses or repeats it",
       .run = test_command,
       .operands = {{"PROJECT",
                     "a project's folder, or a scenario with programs; default: the current folder",
                     optional, Completes::directories}},
       .flags = {"allow-programs", "sample", "input", "prepare", "seed-data", "learn", "accept",
                 "test:seeds", "jobs", "set", "environment", "out", "format", "annotations",
                 "patience", "full",
                 // How the programs start.
                 "file", "env-file", "profile", "env", "peer", "replace-h2"},
       .notes = "Words after -- are the command of the only program, whose scenario is then "
                "logquake-NAME.toml. A folder without logquake-programs.toml gets a draft. The "
                "inputs and their effects are written beside the scenario, and later tests check "
                "those. The results are test.html, test.json and junit.xml.",
       .examples = {with_kafka("test --allow-programs"),
                    with_kafka("test --allow-programs --sample orders=order.json"),
                    with_kafka("test --allow-programs -f infra/compose.yml --env-file .env"),
                    with_kafka("test --allow-programs -- python3 billing.py")}},
      {.name = "init",
       .group = own_group,
       .about = "Write a scenario from a project's compose file, connectors, SQL and application "
                "settings",
       .run = init_command,
       .operands = {{"FOLDER",
                     "the project; default: the current folder. An empty folder gets an example",
                     optional, Completes::directories}},
       .flags = {"environment", "full"},
       .notes = "The scenario is written to FOLDER/logquake.toml. An existing file is never "
                "overwritten.",
       .examples = {{"init"}, {"advise logquake.toml"}, {"hunt logquake.toml"}}},
      {.name = "advise",
       .group = own_group,
       .about = "Find data loss, duplicates and outages, and the settings that fix them",
       .run = advise_command,
       .operands = {{"SCENARIO", "a library scenario, or the path of a scenario file", required,
                     Completes::scenarios}},
       .flags = {"advise:seeds", "advise:runs", "jobs", "memory", "set", "out", "advise:resume",
                 "advise:format", "advise:shrink", "confirm", "full", "no-matrix", "no-catalogue",
                 "allow-programs"},
       .notes =
           "Each change is verified on the failing seeds, on fresh ones, and with ten times the "
           "faults' "
           "length and the load. It is shown with its price. A scenario without faults gets random "
           "ones, aimed at its configuration. Your "
           "files are not changed. The exit code is 0 whatever is found, and 2 if --runs ended the "
           "search or no run had a verdict; to fail a build, use `hunt --forbid`.",
       .examples = {{"advise logquake.toml"},
                    with_kafka("advise kafka-acks-1 --seeds 1..20 --format markdown")}},
      {.name = "confirm",
       .group = own_group,
       .about = "Repeat the faults of a run on the real Kafka, and compare the outcomes",
       .run = confirm_command,
       .operands = {{"RUN",
                     "a run directory, a run name (lq1:...) or a hunt directory (its first "
                     "failure), or a scenario, such as an example of `advise`",
                     required, Completes::runs_and_scenarios}},
       .flags = {"seed", "set", "confirm:runs", "jobs", "out", "format", "allow-programs"},
       .notes = "The real brokers and Connect workers that `setup` installed run inside the "
                "simulation. A finding is confirmed if a real run has the same harm, in the same "
                "flow, for the same cause. The exit code is 0 if the run is confirmed, 1 if it is "
                "not reproduced or only the real code has a harm, and 2 if it cannot be confirmed.",
       .examples = {with_kafka("confirm store/latest"),
                    with_kafka("confirm logquake.toml --seed 3")}},
      {.name = "setup",
       .group = own_group,
       .about = "Install the real Kafka and Debezium, for `confirm` and runtime = \"real\"",
       .run = setup_command,
       .flags = {"kafka-version", "debezium-version", "library", "kafka-home"},
       .notes =
           "It fetches the jars with Maven, verifies their checksums, and keeps them in "
           "~/.cache/logquake, or below XDG_CACHE_HOME. It needs Java 17 or later, on Linux "
           "on x86-64. --library uses pip, go, npm or Maven. No other command downloads anything.",
       .examples = {with_kafka("setup"), with_kafka("setup --library sarama"),
                    with_kafka("setup --kafka-home /opt/kafka")}},
      {.name = "list",
       .group = runs_group,
       .about = "List or search scenarios, checkers, faults, injectable bugs and more",
       .run = list_command,
       .operands = {{"WHAT",
                     "a kind from the table below (default: scenarios), then words to search for",
                     optional, Completes::listed}},
       .takes_several = true,
       .flags = {"format"},
       .terms = list_kinds(),
       .notes =
           "An entry matches if its name or description contains every word, in upper or lower "
           "case; scenarios also match by their system. If nothing matches, the exit code is 4. An "
           "exact name after keys, workloads or checkers lists the keys that it takes.",
       .examples = {with_kafka("list kafka"),
                    with_kafka("list cdc", "scenarios about change data capture"),
                    with_kafka("list checkers offset"),
                    with_kafka("list workloads produce", "the keys of one workload"),
                    {"list defects --format json"}}},
      {.name = "check",
       .group = runs_group,
       .about = "Validate a scenario and print its fault plan",
       .run = check_command,
       .operands = {{"SCENARIO", "a library scenario, or the path of a scenario file", required,
                     Completes::scenarios}},
       .flags = {"seed", "set", "defect", "forbid", "allow", "format", "full"},
       .examples = {{"check {scenario} --seed 7"}, {"check ./mine.toml --set length=30s"}}},
      {.name = "run",
       .group = runs_group,
       .about = "Run a scenario once, print its timeline and write a run directory",
       .run = run_command,
       .operands = {{"SCENARIO", "a library scenario, or the path of a scenario file", required,
                     Completes::scenarios}},
       .flags = {"seed",         "strategy",      "set",
                 "defect",       "forbid",        "allow",
                 "out",          "format",        "check-determinism",
                 "keep",         "log",           "patience",
                 "memory",       "in-process",    "trace",
                 "full",         "page",          "allow-programs",
                 "export-disks", "no-experiments"},
       .examples = {{"run {scenario} --seed 7"},
                    with_kafka("run kafka-acks-all --set cluster.brokers=5 --out five-brokers"),
                    {"run ./mine.toml --check-determinism"}}},
      {.name = "hunt",
       .group = runs_group,
       .about = "Run many seeds in parallel and group the failures",
       .run = hunt_command,
       .operands = {{"SCENARIO",
                     "library scenarios or paths of scenario files; each is run with every seed",
                     optional, Completes::scenarios}},
       .takes_several = true,
       .flags = {"seeds",
                 "jobs",
                 "time",
                 "until-fail",
                 "guided",
                 "strategy",
                 "set",
                 "defect",
                 "forbid",
                 "allow",
                 "out",
                 "vary",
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
                 "page",
                 "no-run-pages",
                 "allow-programs",
                 "no-experiments",
                 "all-checkers",
                 "full"},
       .examples = {{"hunt {swarm} --seeds 1..300 --jobs 4"},
                    with_kafka("hunt ./mine.toml --forbid loss,duplicates --time 10m"),
                    with_kafka("hunt {swarm} --defect replica.skip-truncation --until-fail"),
                    with_kafka("hunt kafka-acks-1 --vary workload.0.properties/acks=1,all"),
                    {"hunt --resume store/latest", "continue after an interruption"},
                    {"hunt {swarm} --seeds 1..300 --shard 0/3 --out part-0"}}},
      {.name = "merge",
       .group = runs_group,
       .about = "Merge the shards of a hunt into one result",
       .run = merge_command,
       .operands = {{"DIR", "the directories of all shards", required, Completes::runs}},
       .takes_several = true,
       .flags = {"out", "format", "require-probes", "annotations", "coverage"},
       .examples = {{"merge part-0 part-1 part-2 --out whole"}}},
      {.name = "report",
       .group = study_group,
       .about = "Print the report of a stored run or hunt, and regenerate its HTML page",
       .run = report_command,
       .operands = {{"DIRECTORY", "the directory of a run or a hunt; default: store/latest",
                     optional, Completes::runs}},
       .flags = {"format", "coverage", "page", "full"},
       .examples = {{"report store/latest"}, {"report store/latest --page small"}}},
      {.name = "replay",
       .group = study_group,
       .about = "Repeat a run exactly and compare its fingerprint with the recorded one",
       .run = replay_command,
       .operands =
           {{"RUN",
             "a run directory, a run name (lq1:...) or a hunt directory (its first "
             "failure), the directory or journal of a served session, or a playground's link",
             required, Completes::runs}},
       .flags = {"out", "format", "check-determinism", "keep", "log", "patience", "memory",
                 "in-process", "trace", "around", "break-at", "full", "page", "allow-programs",
                 "export-disks"},
       .notes = "Without --allow-programs, a stored run's programs are replayed from their journal "
                "and none is started. RUN may also be a file in a hunt's journals folder.",
       .examples = {{"replay store/latest"},
                    {"replay store/latest --around 4711"},
                    {"replay store/latest --break-at 4711", "under gdb -ex run --args"}}},
      {.name = "branch",
       .group = study_group,
       .about = "Repeat a run with one more fault at a chosen event",
       .run = branch_command,
       .operands =
           {{"RUN", "a run directory, a run name (lq1:...) or a hunt directory (its first failure)",
             required, Completes::runs}},
       .flags = {"branch:at", "fault", "out", "format", "keep", "patience", "memory", "trace",
                 "full", "page", "allow-programs"},
       .notes = "The new run is identical up to that event, and can be replayed, shrunk and "
                "branched again. In a fault, `teller` is the node that recorded the event. A fault "
                "that cannot be injected there is refused with exit code 4.",
       .examples =
           {with_kafka("branch store/latest --at 4711 --fault \"power-off teller\""),
            with_kafka("branch store/latest --at broker.isr-shrank --fault \"kill teller\""),
            {"branch store/latest --at 6.5s --fault heal", "what if the faults had ended here?"}}},
      {.name = "shrink",
       .group = study_group,
       .about = "Reduce a failing run to the fewest faults and operations that violate the same "
                "invariant for the same cause",
       .run = shrink_command,
       .operands =
           {{"RUN", "a run directory, a run name (lq1:...) or a hunt directory (its first failure)",
             required, Completes::runs}},
       .flags = {"runs", "cpu", "shrink:time", "cluster", "jobs", "out", "format", "page",
                 "allow-programs"},
       .examples = {{"shrink store/latest"}, {"shrink store/latest --runs 5000 --cpu 20m"}}},
      {.name = "why",
       .group = study_group,
       .about =
           "Trace one row, record, session or znode through all nodes, and show what it waited for",
       .run = why_command,
       .operands = {{"RUN",
                     "a run directory, a run name (lq1:...) or a hunt directory (its first "
                     "failure), or a scenario",
                     required, Completes::runs_and_scenarios},
                    {"THING",
                     "a table with a key or a column, a partition and an offset, a session, or a "
                     "znode path",
                     required, Completes::nothing}},
       .flags = {"seed", "strategy", "set", "defect", "patience", "full", "allow-programs"},
       .examples = {with_kafka("why kafka-acks-1 \"payments-0 47\"", "the record at offset 47"),
                    with_kafka("why users-table-to-replica \"mydb.users id=25\" --seed 1"),
                    with_kafka("why store/latest /controller")}},
      {.name = "diff",
       .group = study_group,
       .about = "Show where two runs diverge and what followed",
       .run = diff_command,
       .operands = {{"RUN", "a run directory or a run name (lq1:...)", required, Completes::runs},
                    {"OTHER", "the run to compare it with", required, Completes::runs}},
       .flags = {"html", "format", "patience", "page", "allow-programs"},
       .notes = "The exit code is 1 if the runs differ.",
       .examples = {{"run {scenario} --seed 1 --out one"},
                    {"run {scenario} --seed 2 --out two"},
                    {"diff one two --html both.html", "both runs on one timeline"}}},
      {.name = "explain",
       .group = study_group,
       .about =
           "Explain a rule of the specification, with its checkers and the bugs that violate it",
       .run = explain_command,
       .operands =
           {{"CLAUSE",
             "a rule such as K-INV-2, or a word to search the rules for; default: all rules",
             optional, Completes::rules}},
       .flags = {"format"},
       .examples = {{"explain K-INV-2"}, {"explain acks"}}},
      {.name = "serve",
       .group = outside_group,
       .about = "Serve a simulated platform to real clients: kcat, Kafka's tools, mariadb, curl or "
                "your own",
       .run = serve_command,
       .operands = {{"SCENARIO",
                     "a library scenario, or the path of a scenario file; default: platform",
                     optional, Completes::scenarios}},
       .flags = {"bind", "ports", "speed", "ready-file", "until-eof", "serve:memory", "seed", "set",
                 "defect", "forbid", "allow", "out", "format", "allow-programs"},
       .examples = {with_kafka("serve", "then: kcat -b localhost:9092 -L"),
                    with_kafka("serve --set cluster.brokers=5 --speed 10x"),
                    {"serve ./mine.toml --ports free --ready-file ready.json"},
                    {"replay store/latest", "repeat the session without its clients"}}},
      {.name = "ctl",
       .group = outside_group,
       .about = "Inject faults into a served platform, or wait for it to reach a state",
       .run = ctl_command,
       .operands = {{"WORDS", "an operation from the table below", required, Completes::faults,
                     "status cut kill power-off start pause resume isolate slow-disk stop-broker "
                     "fail-requests clear-request-faults heal wait sleep end"}},
       .takes_several = true,
       .flags = {"at"},
       .terms =
           {{"status", "show nodes, leaders, ISR, groups and connectors"},
            {"cut A B [for=10s]",
             "network partition between two nodes; `outside` means your clients"},
            {"kill X, power-off X, start X", "crash the process, cut the power, or restart"},
            {"pause X, resume X", "freeze the process, or let it continue"},
            {"isolate X", "network partition between X and all other nodes"},
            {"slow-disk X [200ms]", "delay disk operations"},
            {"stop-broker X", "controlled shutdown, as with systemctl stop"},
            {"fail-requests API OPTIONS",
             "fail Kafka requests with error=NAME, delay=2s, drop=response or drop=connection; "
             "limit with count=, share=, for=, broker=, client= and topic="},
            {"clear-request-faults [API]", "stop failing requests"},
            {"heal", "end every fault and start the nodes that are down"},
            {"wait CONDITION [within 2m]",
             "wait, in simulated time, for any cell of `status`; compare with `= != < <= > >=`"},
            {"sleep 30s", "let simulated time pass"},
            {"end", "heal, check the invariants and print the verdict"}},
       .notes = "X is a node or a role: broker-2, controller, leader-of:orders-0, \"any broker\". "
                "Every fault in `list faults` is an operation too; give its fields in order or as "
                "NAME=VALUE. The exit code is 0 on success, 1 if a wait timed out or no node "
                "matched, and 4 for bad input; `end` exits with the code of the verdict.",
       .examples = {with_kafka("ctl kill leader-of:orders-0"),
                    {"ctl heal"},
                    with_kafka("ctl wait \"isr of orders-0 = 3\""),
                    {"ctl end"}}},
      {.name = "steps",
       .group = outside_group,
       .about = "Drive runs step by step over JSON lines, for property tests in any language",
       .run = steps_command,
       .flags = {"allow-programs"},
       .notes =
           "It reads one request from each line of standard input, and ends with that input. "
           "The Python and Java libraries start it for you. docs/steps.md describes the steps, "
           "and links to the protocol.",
       .examples = {{"steps < /dev/null", "print the protocol's version"}}},
      {.name = "play",
       .group = help_group,
       .about = "Break a cluster by hand in your browser, and take the lessons there",
       .run = play_command,
       .operands =
           {{"SCENARIO",
             "a library scenario, or the path of a scenario file; default: choose on the page",
             optional, Completes::scenarios}},
       .flags = {"port", "seed", "set"},
       .examples = {{"play"}, {"play ./mine.toml --port 0"}}},
      {.name = "lesson",
       .group = help_group,
       .about = "Take a lesson: predict a failure, watch it, then fix the configuration",
       .run = lesson_command,
       .operands = {{"LESSON",
                     "a lesson's number or name, `new FILE`, `test FILE` or `verify PROGRESS...`; "
                     "default: list the lessons",
                     optional, Completes::lessons, "new test verify"}},
       .takes_several = true,
       .flags = {"answer", "check", "free", "hint", "solution", "reset", "lang", "from", "all",
                 "lesson:seeds", "jobs", "page", "allow-programs"},
       .examples = {{"lesson"},
                    with_kafka("lesson 7", "data loss with acks=1"),
                    with_kafka("lesson 7 --check"),
                    with_kafka("lesson e1", "an exercise: repair a real service"),
                    {"lesson --lang ko", "in Korean"},
                    {"lesson verify */progress.toml", "for teachers: who has solved what"},
                    {"lesson new ./my-lesson.toml --from {scenario}"},
                    {"lesson test ./my-lesson.toml"}}},
      {.name = "regressions",
       .group = runs_group,
       .about = "Rerun saved failures and compare each verdict with the expected one",
       .run = regressions_command,
       .operands = {{"DIRECTORY", "a folder with regressions.toml; default: the library's",
                     optional, Completes::directories}},
       .flags = {"jobs", "format", "patience", "allow-programs"},
       .examples = {{"regressions"}, {"regressions ./regressions --jobs 4"}}},
      {.name = "exam",
       .group = runs_group,
       .about = "Mutation testing: inject each known bug and measure how soon a hunt finds it",
       .run = exam_command,
       .operands = {{"DEFECT",
                     "bugs from `list defects`; default: all of them, and the anomalies that "
                     "scenarios must show",
                     optional, Completes::defects}},
       .takes_several = true,
       .flags = {"swarms", "guided", "campaigns", "exam:seeds", "exam:cpu", "jobs", "time",
                 "no-shrink", "out", "format", "patience", "allow-programs"},
       .examples = {with_kafka("exam replica.skip-truncation --campaigns 1"),
                    {"exam --format json --out exam-results"}}},
      {.name = "schema",
       .group = help_group,
       .about = "Print the JSON schema of an output file or of a command's JSON output",
       .run = schema_command,
       .operands = {{"NAME", "the schema to print; default: list the names", optional,
                     Completes::schemas}},
       .notes = "There are schemas for result.json, test.json, advice.json, confirm.json, "
                "trace.jsonl, messages.jsonl, hunt.json, hunt.jsonl "
                "and exam.json, and for the output of `replay --around`, `diff` and `regressions`.",
       .examples = {{"schema result"}}},
      {.name = "completion",
       .group = help_group,
       .about = "Print the completion script for bash or zsh",
       .run = completion_command,
       .operands = {{"SHELL", "bash or zsh", required, Completes::nothing, "bash zsh"}},
       .notes = "Source the script from `~/.bashrc`, or from `~/.zshrc` after compinit. It asks "
                "the program for names, so new scenarios are completed without regenerating it.",
       .examples = {{"completion bash > completion.bash && source completion.bash"}}},
      {.name = "manual",
       .group = help_group,
       .about = "Print the manual as a man page or as Markdown",
       .run = manual_command,
       .flags = {"manual:format"},
       .examples = {{"manual | man -l -"}, {"manual --format markdown"}}},
  };
  return table;
}

}  // namespace logquake::scenario
