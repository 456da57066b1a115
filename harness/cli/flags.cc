#include "harness/cli/flags.h"

#include <algorithm>
#include <array>

#include "harness/cli/commands.h"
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
std::string check_page(const std::string& found) {
  if (found == "whole" || found == "small") return {};
  return format("expected \"whole\" or \"small\", found \"{}\"", found);
}
std::string check_annotations(const std::string& found) {
  if (found == "github") return {};
  return format("expected \"github\", found \"{}\"", found);
}

constexpr auto flag_table = std::to_array<Flag>({
    {"seed", "N", "the run's seed; default: 1", &Settings::seed,
     as_parsed<&Arguments::seed, parse_seed>},
    {"seeds", "A..B", "the seeds to run, both ends included; default: 1..100", &Settings::seeds,
     as_parsed<&Arguments::seeds, parse_seeds>},
    {"exam:seeds", "N", "at most so many seeds in one campaign; default: 500", &Settings::seeds,
     as_count<&Arguments::most_seeds>},
    {"campaigns", "N", "how often each defect is hunted, from seeds far apart; default: 5",
     &Settings::campaigns, as_count<&Arguments::campaigns>},
    {"jobs", "J", "worker processes; default: one per processor that affinity and CPU quota allow",
     &Settings::jobs, as_parsed<&Arguments::jobs, parse_jobs>},
    {"time", "DURATION", "real time after which no new seed is begun", &Settings::time,
     as_duration<&Arguments::time>},
    {"shrink:time", "DURATION", "real time after which it gives the best so far; default: 10m",
     &Settings::time, as_duration<&Arguments::time>},
    {"runs", "N", "candidates after which it gives the best so far; default: 1000", &Settings::runs,
     as_count<&Arguments::runs>},
    {"cpu", "DURATION",
     "CPU time of the candidates after which it gives the best so far; default: 2m", &Settings::cpu,
     as_duration<&Arguments::cpu>},
    {"patience", "DURATION",
     "real time after which a run counts as hung; default: 1h for run, 5m for hunt",
     &Settings::patience, as_duration<&Arguments::patience>},
    {"memory", "SIZE",
     "address space of one worker; a run that needs more has crashed; default: 2GiB for hunt, 8GiB "
     "for run, which keeps all facts",
     &Settings::memory, as_parsed<&Arguments::memory, parse_memory>},
    {"shard", "i/n",
     "the share to run: of seed k those with k mod n = i, counted from 0; default: what "
     "LOGQUAKE_SHARD_INDEX and _COUNT, GoogleTest, Slurm or Kubernetes say, else everything",
     &Settings::shard},
    {"shrink", "",
     "afterwards makes the cheapest run of each kind of failure small, within the bounds of "
     "`logquake shrink`, three at most",
     &Settings::shrink},
    {"annotations", "github",
     "prints failures as annotations and appends summary.md to the job's page",
     &Settings::annotations, nullptr, check_annotations},
    {"until-fail", "", "ends with the first seed that fails, when all smaller ones are done",
     &Settings::until_fail},
    {"resume", "[DIR]",
     "goes on with the hunt in DIR; without DIR with the one in --out, or begins it there; without "
     "either with the latest of store/",
     &Settings::resume},
    {"require-probes", "[NAME,...]",
     "fails when no run reached one of these probes; without names those that the scenarios' "
     "[probes] ask for, else all that should be reached",
     &Settings::require_probes},
    {"strategy", "STRATEGY",
     "how ready tasks are scheduled: fifo, random:SLACK, pct:DEPTH:SLACK; default: the scenario's, "
     "else drawn from the seed",
     &Settings::strategy, as_strategy},
    {"out", "DIR", "the directory to write; default: a new one in store/", &Settings::out},
    {"keep", "LEVEL", "the least level of facts to keep: trace, debug, info; default: debug",
     &Settings::keep, as_level<&Arguments::keep>},
    {"log", "LEVEL", "prints facts as they are stated: trace, debug, info, warn, error",
     &Settings::log, as_level<&Arguments::log>},
    {"page", "SIZE",
     "whole: report.html holds the whole run, drawn and searched by its script; small: only what "
     "can "
     "be read without; default: whole",
     &Settings::page, nullptr, check_page},
    {"html", "FILE",
     "writes a page that draws both runs below each other, with the moment where they part",
     &Settings::html},
    {"format", "FORMAT", "text or json; default: text", &Settings::format, nullptr, check_format},
    {"set", "KEY=VALUE",
     "changes a value of the scenario, as often as you like: cluster.brokers=5, "
     "workload.0.every=5ms",
     &Settings::sets},
    {"defect", "NAME", "switches a defect on, as often as you like; see `logquake list defects`",
     &Settings::defects},
    {"forbid", "NAME,...",
     "what settings or faults excuse breaks a promise here: loss, duplicates, a clause; see "
     "`logquake list bars`",
     &Settings::forbidden, nullptr, nullptr, ','},
    {"check-determinism", "", "runs twice and shows where the runs part",
     &Settings::check_determinism},
    {"trace", "", "writes every fact and every event of the kernel into trace.jsonl",
     &Settings::trace},
    {"around", "EVENT", "tells what happened around an event of the run, and no more",
     &Settings::around, as_event<&Arguments::around>},
    {"break-at", "EVENT", "stops at an event of the run for a debugger; in this process",
     &Settings::break_at, as_event<&Arguments::break_at>},
    {"no-shrink", "", "do not make what was found small", &Settings::no_shrink},
    {"swarms", "", "hunt each defect with the general swarms alone, not with its own story",
     &Settings::swarms},
    {"coverage", "", "names the probes, faults and facts that no run has seen",
     &Settings::coverage},
    {"in-process", "", "no child process: for debuggers", &Settings::in_process},
    {"full", "",
     "tells everything: all promises, anomalies and steps, and no sentence is shortened",
     &Settings::full},
    {"lang", "LANGUAGE", "en or ko; remembered. Default: what LC_ALL, LC_MESSAGES or LANG say",
     &Settings::lang},
    {"answer", "LETTER", "what you expect, where nobody can be asked", &Settings::answer},
    {"check", "", "runs your file and says whether the lesson is solved", &Settings::check},
    {"free", "", "with --check: you may have changed anything, and it does not count",
     &Settings::free},
    {"hint", "", "a nudge", &Settings::hint},
    {"reset", "", "writes your file anew, as it was in the beginning", &Settings::reset},
    {"solution", "", "what mends it, after one --check", &Settings::solution},
    {"from", "SCENARIO", "of `lesson new`: a scenario, a file or a run directory", &Settings::from},
    {"bind", "ADDRESS", "where to listen; default: 127.0.0.1, for this machine alone",
     &Settings::bind},
    {"ports", "NAME=PORT",
     "other ports than the usual: kafka=19092 (and those behind it), broker-2=19093, "
     "control=18080; "
     "free: any that are free",
     &Settings::ports, nullptr, nullptr, ','},
    {"speed", "SPEED",
     "of simulated time: 1x (default), 10x, or max-while-idle: as fast as it can while no client "
     "is connected",
     &Settings::speed},
    {"ready-file", "FILE",
     "is written with every address when the doors are open: JSON, or NAME=VALUE for FILE.env",
     &Settings::ready_file},
    {"serve:memory", "SIZE",
     "the session ends beyond it, for simulated disks are memory; default: half of the machine's",
     &Settings::memory, as_parsed<&Arguments::memory, parse_memory>},
    {"until-eof", "", "end the session when standard input is closed: for test suites",
     &Settings::until_eof},
    {"at", "ADDRESS",
     "the control port, or a ready file; default: what is served from this folder, else "
     "127.0.0.1:8080",
     &Settings::at},
    {"all", "", "of `lesson test`: every lesson", &Settings::all},
    {"lesson:seeds", "N", "of `lesson test`: how many seeds a solution must pass; default: 3",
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
