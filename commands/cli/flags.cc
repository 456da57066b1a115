#include "commands/cli/flags.h"

#include <algorithm>
#include <array>

#include "commands/cli/commands.h"
#include "harness/process/usable_processors.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

// ---- texts into types ----

template <auto field, auto parse>
bool as_parsed(std::string_view, const std::string& text, Arguments& into) {
  const auto value = parse(text);
  if (!value) return bad_input(value.error().message), false;
  into.*field = *value;
  return true;
}

template <auto field>
bool as_duration(std::string_view flag, const std::string& text, Arguments& into) {
  return read_duration(flag, text, into.*field);
}

template <auto field>
bool as_count(std::string_view flag, const std::string& text, Arguments& into) {
  return read_count(flag, text, (into.*field).emplace());
}

template <auto field>
bool as_level(std::string_view flag, const std::string& text, Arguments& into) {
  using enum sim::Level;
  for (const auto each : {trace, debug, info, warn, error}) {
    if (sim::name_of(each) != text) continue;
    into.*field = each;
    return true;
  }
  return bad_input(
             format("{}: expected trace, debug, info, warn or error, found \"{}\"", flag, text)),
         false;
}

template <auto field>
bool as_event(std::string_view flag, const std::string& text, Arguments& into) {
  const auto number = parse_number<std::int64_t>(text);
  if (!number || *number <= 0) {
    return bad_input(
               format("{}: expected the number of an event, from 1, found \"{}\"", flag, text)),
           false;
  }
  into.*field = sim::EventId(*number);
  return true;
}

bool as_strategy(std::string_view, const std::string& text, Arguments& into) {
  Settings one;
  one.strategy = text;
  return read_strategy(one, into.strategy);
}

// ---- what may be said ----

std::string check_format(const std::string& found) {
  if (found == "text" || found == "json") return {};
  return format("expected \"text\" or \"json\", found \"{}\"", found);
}
std::string check_advice_format(const std::string& found) {
  if (found == "markdown" || check_format(found).empty()) return {};
  return format("expected \"text\", \"json\" or \"markdown\", found \"{}\"", found);
}
std::string check_page(const std::string& found) {
  if (found == "whole" || found == "small") return {};
  return format("expected \"whole\" or \"small\", found \"{}\"", found);
}
std::string check_annotations(const std::string& found) {
  if (found == "github") return {};
  return format("expected \"github\", found \"{}\"", found);
}

std::string check_manual_format(const std::string& found) {
  if (found == "roff" || found == "markdown") return {};
  return format("expected \"roff\" or \"markdown\", found \"{}\"", found);
}

// ---- what completion offers ----

constexpr Flag offering(Completes names, Flag flag) {
  flag.completes = names;
  return flag;
}
constexpr Flag offering(std::string_view choices, Flag flag) {
  flag.choices = choices;
  return flag;
}

constexpr auto flag_table = std::to_array<Flag>({
    {"seed", "N", "the run's seed; default: 1", &Settings::seed,
     as_parsed<&Arguments::seed, parse_seed>},
    {"seeds", "A..B", "the seeds to run, both ends included; default: 1..100", &Settings::seeds,
     as_parsed<&Arguments::seeds, parse_seeds>},
    {"exam:cpu", "DURATION",
     "CPU time for each bug in one campaign; its swarms take turns, seed by seed", &Settings::cpu,
     as_duration<&Arguments::cpu>},
    {"exam:seeds", "N",
     "the maximum number of seeds in one campaign; default: 500, or a million with --cpu",
     &Settings::seeds, as_count<&Arguments::most_seeds>},
    {"environment", "NAME",
     "a cluster's file or a Spring profile, of those that init lists, or both with a comma; "
     "default: the most like production",
     &Settings::environment},
    {.name = "file",
     .type = "FILE",
     .about = "a compose file, as for `docker compose -f`; repeatable; default: that of the "
              "project's Makefile or README",
     .target = &Settings::compose_files,
     .completes = Completes::files,
     .letter = "-f"},
    offering(Completes::files,
             {"env-file", "FILE",
              "variables for the compose files, in place of .env; without a compose service, for "
              "the programs; repeatable",
              &Settings::env_files}),
    {"profile", "NAME", "a Compose profile; repeatable", &Settings::profiles},
    {"env", "NAME[=VALUE]",
     "a variable for the compose files and the programs; default value: that in your shell; "
     "repeatable",
     &Settings::variables},
    {"peer", "HOST=WHAT",
     "an HTTP service that the programs read from: `memory` returns what was written, JSON also "
     "answers any other GET, and a command starts your own; repeatable",
     &Settings::peers},
    {"replace-h2", "", "give a Spring Boot program the simulated database in place of its H2",
     &Settings::replaces_h2},
    {"confirm", "", "repeat each finding and its fix on the real Kafka; needs `logquake setup`",
     &Settings::confirm},
    {"confirm:runs", "N", "the limit on real runs, each with the next seed; default: 3",
     &Settings::runs, as_count<&Arguments::runs>},
    {"sample", "INPUT",
     "a valid input: a curl line, TOPIC=RECORD, or a file with one of these, with .http requests "
     "or an Avro schema; repeatable; default: those of the project",
     &Settings::samples},
    {"input", "CMD",
     "a shell command that sends one input with $MARKER in it; exit code 0 acknowledges it",
     &Settings::input},
    {"prepare", "CMD",
     "a shell command that creates what the input with that $MARKER needs; it meets no fault, and "
     "the NAME=VALUE lines that it prints are passed on",
     &Settings::prepare},
    {"seed-data", "CMD", "a shell command that runs once, after the programs have started",
     &Settings::seed_data},
    {"learn", "", "learn the effects again after an intended change; your edits are kept",
     &Settings::learn},
    {"accept", "N", "add the outcome of the last test's finding N to the effects file; repeatable",
     &Settings::accepted},
    {"test:seeds", "A..B", "the seeds with random faults, after the single faults; default: 1..3",
     &Settings::seeds, as_parsed<&Arguments::seeds, parse_seeds>},
    {"export-disks", "DIR", "save the files of each real server and program as DIR/MACHINE.tar",
     &Settings::export_disks, nullptr, nullptr, '\0', Completes::directories},
    {"kafka-version", "VERSION",
     "add this Kafka, from 3.7 on, for `cluster.release`; with --kafka-home, any name",
     &Settings::kafka_version},
    {"debezium-version", "VERSION",
     "add this Debezium, from 2.7 on, for `connect.debezium_release`", &Settings::debezium_version},
    {"library", "NAME", "add a client library, written as in a workload: \"sarama 1.46.0\"",
     &Settings::library},
    {"kafka-home", "DIR", "use this Kafka installation, and download nothing",
     &Settings::kafka_home, nullptr, nullptr, '\0', Completes::directories},
    {"advise:seeds", "A..B",
     "run every change on these seeds, and as many fresh ones; default: search on 12 of 1..100, "
     "and on those of the rest that show another harm",
     &Settings::seeds, as_parsed<&Arguments::seeds, parse_seeds>},
    {"advise:resume", "[DIR]",
     "continue an interrupted search in DIR, or in --out: its runs are not repeated",
     &Settings::resume},
    {"advise:runs", "N", "the limit on all runs together; default: 20 per seed, at least 2000",
     &Settings::runs, as_count<&Arguments::runs>},
    offering("text json markdown",
             {"advise:format", "FORMAT", "text, json or markdown; default: text", &Settings::format,
              nullptr, check_advice_format}),
    {"campaigns", "N",
     "how many times to hunt each bug, each time with different seeds; default: 5",
     &Settings::campaigns, as_count<&Arguments::campaigns>},
    {"jobs", "J", "worker processes; default: one per CPU, within the affinity mask and CPU quota",
     &Settings::jobs, as_parsed<&Arguments::jobs, parse_jobs>},
    {"time", "DURATION", "start no new seed after this much real time", &Settings::time,
     as_duration<&Arguments::time>},
    {"shrink:time", "DURATION",
     "stop after this much real time and keep the best result; default: 10m (30m with programs)",
     &Settings::time, as_duration<&Arguments::time>},
    {"runs", "N", "stop after this many candidates and keep the best result; default: 1000",
     &Settings::runs, as_count<&Arguments::runs>},
    {"cpu", "DURATION",
     "stop after this much CPU time and keep the best result; default: 2m (5m with programs)",
     &Settings::cpu, as_duration<&Arguments::cpu>},
    {"patience", "DURATION",
     "real time after which a run counts as hung; default: 1h for run, 5m for hunt (30m with "
     "programs)",
     &Settings::patience, as_duration<&Arguments::patience>},
    {"memory", "SIZE",
     "address space limit of one worker; a run that exceeds it counts as crashed; default: 2GiB "
     "for hunt and advise, 8GiB for run, which keeps all trace events",
     &Settings::memory, as_parsed<&Arguments::memory, parse_memory>},
    {"shard", "i/n",
     "run only the seeds k with k mod n = i, counted from 0; default: the shard set by "
     "LOGQUAKE_SHARD_INDEX and LOGQUAKE_SHARD_COUNT, GoogleTest, Slurm or Kubernetes, otherwise "
     "all seeds",
     &Settings::shard},
    {"shrink", "",
     "afterwards, shrink the shortest run of up to three kinds of failure, with the default limits "
     "of `shrink`",
     &Settings::shrink},
    offering(
        "github",
        {"annotations", "github",
         "print failures as GitHub Actions annotations and append summary.md to the job summary",
         &Settings::annotations, nullptr, check_annotations}),
    {"until-fail", "", "stop at the first failing seed, once all smaller seeds have finished",
     &Settings::until_fail},
    offering(Completes::runs, {"resume", "[DIR]",
                               "continue the hunt in DIR. Without DIR, continue or start the hunt "
                               "in --out; without either, continue store/latest",
                               &Settings::resume}),
    offering(Completes::probes, {"require-probes", "[NAME,...]",
                                 "fail if any of these probes is never reached; default: those in "
                                 "the scenarios' [probes], otherwise all that should be reachable",
                                 &Settings::require_probes}),
    offering(Completes::strategies,
             {"strategy", "STRATEGY",
              "how ready tasks are scheduled: fifo, random:SLACK or pct:DEPTH:SLACK; default: the "
              "scenario's, otherwise picked at random from the seed",
              &Settings::strategy, as_strategy}),
    offering(Completes::directories,
             {"out", "DIR", "the output directory; default: a new one in store/", &Settings::out}),
    offering("trace debug info warn error", {"keep", "LEVEL",
                                             "the lowest level of trace events to keep: trace, "
                                             "debug, info, warn or error; default: debug",
                                             &Settings::keep, as_level<&Arguments::keep>}),
    offering(
        "trace debug info warn error",
        {"log", "LEVEL",
         "print trace events from this level up as they occur: trace, debug, info, warn or error",
         &Settings::log, as_level<&Arguments::log>}),
    offering("whole small", {"page", "SIZE",
                             "whole: report.html is interactive and contains the whole run; small: "
                             "only the part that needs no JavaScript; default: whole",
                             &Settings::page, nullptr, check_page}),
    offering(
        Completes::files,
        {"html", "FILE", "write an HTML page that shows both runs and marks where they diverge",
         &Settings::html}),
    offering("text json", {"format", "FORMAT", "text or json; default: text", &Settings::format,
                           nullptr, check_format}),
    offering("roff markdown", {"manual:format", "FORMAT", "roff or markdown; default: roff",
                               &Settings::format, nullptr, check_manual_format}),
    {"set", "KEY=VALUE",
     "override a value of the scenario, such as cluster.brokers=5 or workload.0.every=5ms; "
     "repeatable",
     &Settings::sets},
    {"vary", "KEY=A,B",
     "compare configurations: run the same seeds with each value, as --set would set it; "
     "repeatable, for at most 32 combinations",
     &Settings::varied},
    offering(Completes::defects, {"defect", "NAME", "inject a bug from `list defects`; repeatable",
                                  &Settings::defects}),
    offering(Completes::bars,
             {"forbid", "NAME,...",
              "fail on these anomalies, besides lost or wrong data: duplicates, outage, another "
              "class from `list bars`, or a rule; `gaps` fails a run with guessed, left-out or "
              "unchecked parts",
              &Settings::forbidden, nullptr, nullptr, ','}),
    {"allow", "CAUSE[:SCOPE],...",
     "accept lost or wrong data with this cause, as in kafka.acks-1:topic=metrics; a failing "
     "result prints the value, and loss, divergence or outage accept every known cause",
     &Settings::allowed, nullptr, nullptr, ','},
    {"check-determinism", "", "run twice and show where the runs diverge",
     &Settings::check_determinism},
    {"trace", "", "write all trace events and all simulator events to trace.jsonl",
     &Settings::trace},
    {"around", "EVENT", "print only what happened around the event with this number",
     &Settings::around, as_event<&Arguments::around>},
    {"break-at", "EVENT",
     "run in this process and stop in the debugger at the event with this number",
     &Settings::break_at, as_event<&Arguments::break_at>},
    {"branch:at", "EVENT",
     "where to add the fault: an event's number, a time as the timeline prints it (6.451s), or the "
     "Nth trace event of a kind during the workload (KIND or KIND:N)",
     &Settings::at},
    offering(Completes::faults, {"fault", "WORDS",
                                 "the fault, written as for `ctl`; repeatable, and a later one may "
                                 "begin with `after DURATION`",
                                 &Settings::faults}),
    {"guided", "",
     "when a run reaches a new state or probe, repeat it with one more fault at that event",
     &Settings::guided},
    {"no-shrink", "", "do not shrink the failures", &Settings::no_shrink},
    {"swarms", "",
     "hunt each bug with the general swarm scenarios instead of the scenario written for it",
     &Settings::swarms},
    {"coverage", "", "list the probes, faults and trace events that occurred in no run",
     &Settings::coverage},
    {"no-experiments", "", "do not repeat a run to test the cause and the fix of its worst harm",
     &Settings::no_experiments},
    {"all-checkers", "",
     "check every run for bugs of the models too, as hunts of swarms and injected bugs do",
     &Settings::all_checkers},
    {"advise:shrink", "", "take the faults that a harm does not need out of each example",
     &Settings::shrink},
    {"no-matrix", "", "do not try each single fault on each component", &Settings::no_matrix},
    {"no-catalogue", "", "ignore the known fixes, and only try other values of settings",
     &Settings::no_catalogue},
    {"no-run-pages", "",
     "do not repeat up to eight notable runs for the pages that hunt.html links to",
     &Settings::no_run_pages},
    {"allow-programs", "",
     "start the scenario's [[program]] commands and real servers on this computer; this is no "
     "sandbox against hostile code",
     &Settings::allow_programs},
    {"in-process", "", "run without a child process, for debuggers", &Settings::in_process},
    {"full", "", "print every detail, and shorten no line", &Settings::full},
    offering("en ko",
             {"lang", "LANGUAGE",
              "en or ko; a lesson remembers the choice; default: from LC_ALL, LC_MESSAGES or LANG",
              &Settings::lang}),
    {"answer", "LETTER", "your prediction, for use without a terminal", &Settings::answer},
    {"check", "", "run your file and report whether the lesson is solved", &Settings::check},
    {"free", "", "with --check: allow any change to the file; the lesson does not count as solved",
     &Settings::free},
    {"hint", "", "show a hint", &Settings::hint},
    {"reset", "", "restore your file to its original content", &Settings::reset},
    {"solution", "", "show the fix; available after one --check", &Settings::solution},
    offering(
        Completes::runs_and_scenarios,
        {"from", "SCENARIO", "for `lesson new`: the scenario, file or run directory to start from",
         &Settings::from}),
    {"bind", "ADDRESS", "the address to listen on; default: 127.0.0.1 (local clients only)",
     &Settings::bind},
    {"port", "N", "the port on 127.0.0.1; 0 picks an unused one; default: 8090", &Settings::port},
    offering("free", {"ports", "NAME=PORT",
                      "override ports: kafka=19092 (further brokers count up from it), "
                      "broker-2=19093, control=18080; `free` picks unused ports",
                      &Settings::ports, nullptr, nullptr, ','}),
    offering(
        "1x 10x max-while-idle max-while-waiting",
        {"speed", "SPEED",
         "the speed of simulated time: 1x (default), 10x, max-while-idle (as fast as "
         "possible while no client is connected), or max-while-waiting (`ctl wait` skips time)",
         &Settings::speed}),
    offering(Completes::files, {"ready-file", "FILE",
                                "write all addresses to this file once the listeners are open: as "
                                "JSON, or as NAME=VALUE if it ends in .env",
                                &Settings::ready_file}),
    {"serve:memory", "SIZE",
     "end the session when it uses more memory than this (simulated disks are kept in memory); "
     "default: half of the host's memory",
     &Settings::memory, as_parsed<&Arguments::memory, parse_memory>},
    {"cluster", "",
     "also remove brokers, replicas and topics; by default the failure stays one of your cluster",
     &Settings::shrinks_cluster},
    {"until-eof", "", "end the session when standard input is closed: for test suites",
     &Settings::until_eof},
    offering(Completes::files, {"at", "ADDRESS",
                                "the control address or a ready file; default: the platform served "
                                "from this folder, otherwise 127.0.0.1:8080",
                                &Settings::at}),
    {"all", "", "for `lesson test`: test every lesson", &Settings::all},
    {"lesson:seeds", "N", "for `lesson test`: how many seeds a solution must pass; default: 3",
     &Settings::seeds, as_count<&Arguments::most_seeds>},
});

}  // namespace

std::string Flag::spelled() const {
  return format("--{}", name.substr(name.find(':') + 1));  // npos + 1 is zero
}

std::string Flag::environment_twin() const {
  std::string twin = "LOGQUAKE_";
  for (const char c : name.substr(name.find(':') + 1))
    twin += c == '-' ? '_' : static_cast<char>(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
  return twin;
}

const Flag& flag_named(std::string_view name) {
  const auto* found = std::find_if(flag_table.begin(), flag_table.end(),
                                   [name](const Flag& flag) { return flag.name == name; });
  LOGQUAKE_CHECK(found != flag_table.end(), "a command's flags are in the table");
  return *found;
}

int Arguments::jobs_or_all() const {
  constexpr int most = 256;  // chosen: more processes than that need somebody to say so
  return jobs.value_or(std::min(usable_processors(), most));
}

std::optional<Arguments> read_arguments(const Settings& settings) {
  Arguments arguments;
  for (const auto& flag : flag_table) {
    // Of two meanings of one flag the command's own counts.
    const auto colon = flag.name.find(':');
    const auto own = format("{}:{}", settings.command, flag.name);
    const bool is_meant =
        colon != std::string_view::npos
            ? flag.name.substr(0, colon) == settings.command
            : std::none_of(flag_table.begin(), flag_table.end(),
                           [&own](const Flag& other) { return other.name == own; });
    const auto* target = std::get_if<std::string Settings::*>(&flag.target);
    if (!is_meant || flag.read == nullptr || target == nullptr) continue;
    const auto& text = settings.**target;
    if (!text.empty() && !flag.read(flag.spelled(), text, arguments)) return std::nullopt;
  }
  return arguments;
}

}  // namespace logquake::scenario
