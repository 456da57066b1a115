#include "app/service_test/start_up.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/service_test/start_advice.h"
#include "app/service_test/start_up_repair.h"
#include "app/service_test/started_jar.h"
#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "harness/run/program_preflight.h"
#include "harness/scenario/covers_table.h"
#include "importers/settings.h"
#include "reports/plain_text.h"
#include "scenarios/effects/views/start_log.h"
#include "scenarios/user_programs/world/program_obstacles.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

using config::captured;
using config::has_match;
using effects::named_table;
using effects::tables_at;
using effects::text_at;

/// Those that `init` has written into the scenario's comments.
std::string build_commands(const Workbench& bench) {
  Problems ignored("");
  std::vector<std::string> commands;
  const auto text = read_text_file(bench.scenario().asked_for, ignored).value_or("");
  for (const auto& line :
       config::all_matches(text, R"((?m)^#   (\S.*)(?=\n(#   .*\n)*\[\[program))"))
    add_once(commands, line.groups[1]);
  return commands.empty() ? "" : "\nBuild the programs first:\n  " + joined(commands, "\n  ");
}

constexpr std::string_view not_built =
    "(?i)No module named|Cannot find (module|package)|MODULE_NOT_FOUND|jarfile|not found|No such "
    "file|"
    "ClassNotFound|prisma generate";

constexpr const char* other_start_advice =
    "\nIf you start it in another way, say how:\n  -- COMMAND, -f FILE, --profile NAME, "
    "--env-file FILE or --env NAME=VALUE";

/// A frontend, a test or a one-off tool, by its name, folder or command.
bool is_auxiliary(const Value& program, const Workbench& bench) {
  const auto folder = config::replaced(text_at(program, "directory"), bench.folder(), "");
  if (has_match(folder, R"((?i)[/_-](tests?|e2e|bench(marks?)?|examples?|tools)$)")) return true;
  const auto name = text_at(program, "name");
  return !has_match(name, "(?i)consum|worker|service|api|backend|server|relay|process") &&
         (has_match(
              name,
              R"((?i)(^|[-_])(front-?end|ui|dashboard|flower|seed(er)?|load-?(test|gen\w*)|topics?|kafka-(admin|init|setup))(-app)?$)") ||
          has_match(command_line_of(program),
                    R"(\b(streamlit|react-scripts|vite|locust|pytest)( |$))"));
}

void turn_off(Workbench& bench, const std::string& name, const std::string& why) {
  const auto mask = bench.masking();
  std::vector<std::string> lines;
  for (const auto& line : config::all_matches(why, ".+")) lines.push_back(mask(line.groups[0]));
  const auto shown = report::clipped(joined(lines, "\n"), 2000);
  auto& table = named_table(bench.file.additions, "program", name);
  table.set("off", Value::of_boolean(true));
  table.set("why", Value::of_text(shown));
}

bool has_other_tested_program(const Workbench& bench, const std::string& name) {
  return std::ranges::any_of(tables_at(bench.document(), "program"), [&](const Value& each) {
    return text_at(each, "name") != name && !effects::is_spared(each) && !is_auxiliary(each, bench);
  });
}

/// The other JVMs would take a minute to start before the run showed it.
void add_missing_jars(const Scenario& scenario, Problems& problems) {
  for (const auto& program : tables_at(scenario.document, "program")) {
    const auto jar = jar_started_by(program);
    // Another program may put it into an image's folder or a volume, and {copy} is filled in later.
    if (!jar || program.find("image") != nullptr || program.find("volumes") != nullptr ||
        jar->inside.starts_with("/data/") || contains(jar->inside, '{') ||
        config::is_file(jar->local))
      continue;
    const auto name = text_at(program, "name");
    const auto why = format("{} does not exist: build it first, or correct the path", jar->inside);
    problems.add(program.find("command")->place, format("program {}: {}", name, why),
                 {ProblemCause::Kind::cannot_launch, name, why});
  }
}

/// The program that broke down first; empty if none did.
std::string culprit_in(const Observation& observation) {
  std::string culprit;
  for (const auto& [name, program] : observation.programs) {
    if (program.breakdown &&
        (culprit.empty() ||
         program.breakdown->event < observation.programs.at(culprit).breakdown->event))
      culprit = name;
  }
  return culprit;
}

/// The verdict has only one line of the output, which is often just the heading of the error.
std::string with_whole_error(const effects::ProgramStart& program) {
  auto text = effects::without_colours(program.breakdown->text);
  const auto& exits = program.failed_exits;
  const auto lines = program.last_error.lines();
  if (lines.empty() || (exits.size() > 1 && program.last_error.at <= exits[exits.size() - 2]))
    return text;
  const auto last = effects::message_of_line(program.last_line);
  if (!program.last_line.empty()) text = config::replaced(text, program.last_line, last);
  if (lines == std::vector{last}) return text;
  return format("{}\nIts whole error:\n  {}", text, joined(lines, "\n  "));
}

/// In the words of the run's verdict.
std::string breakdown_text(const std::string& name, const effects::ProgramStart& program) {
  if (program.breakdown->kind != effects::Breakdown::Kind::obstacle)
    return with_whole_error(program);
  ProgramObstacles obstacles;
  for (const auto& each : program.obstacles) obstacles.add(name, program.breakdown->machine, each);
  return obstacles.lines().front();
}

/// The one that has ended the run, if the others can be tested without it.
bool turn_off_culprit(Workbench& bench, const Observation& observation) {
  const auto name = culprit_in(observation);
  if (name.empty()) return false;
  const auto why = breakdown_text(name, observation.programs.at(name));
  for (const auto& program : tables_at(bench.document(), "program")) {
    if (text_at(program, "name") != name ||
        (effects::is_spared(program) && !name.starts_with("migrate")) ||
        !has_other_tested_program(bench, name) ||
        (has_match(why, not_built) && !is_auxiliary(program, bench)))
      continue;
    turn_off(bench, name, why);
    return true;
  }
  return false;
}

}  // namespace

std::string errors_of(const std::string& program, const Observation& observation, Duration since) {
  std::string served;
  std::string printed;
  const auto& start = observation.programs.at(program);
  for (const auto& error : start.errors) {
    if (error.at >= since && !error.server.empty())
      served = format("{} {}", error.server, error.text);
  }
  // Only the lines of a tested program are counted.
  if (const auto lines = start.last_error.lines();
      start.lines > 0 && !lines.empty() && start.last_error.at >= since)
    printed = format("{} printed: {}", program, joined(lines, " | "));
  return served.empty() || printed.empty() ? served + printed : format("{}; {}", served, printed);
}

std::string launch_advice(Workbench& bench) {
  Problems problems(bench.scenario().asked_for);
  const auto scenario = bench.scenario_of({}, problems);
  if (scenario) problems = find_launch_problems(*scenario);
  if (scenario && problems.empty()) add_missing_jars(*scenario, problems);
  auto text = problems.to_text();
  if (text.ends_with('\n')) text.pop_back();
  if (text.empty() || !scenario) return text;

  std::set<std::string> servers;
  bool needs_build = false;
  auto document = bench.document();
  for (const auto& problem : problems.sorted()) {
    const auto& cause = problem.cause;
    std::string server;
    if (cause.kind == ProblemCause::Kind::cannot_launch) {
      const auto& program = named_table(document, "program", cause.subject);
      if (is_auxiliary(program, bench) && has_other_tested_program(bench, cause.subject)) {
        turn_off(bench, cause.subject, cause.detail);
        return launch_advice(bench);
      }
      if (program.find("image") == nullptr)
        server = captured(command_line_of(program), R"(^\S*\b(redis-server|mongod)\b)");
    }
    servers.insert(server);
    needs_build |= server.empty() && cause.kind != ProblemCause::Kind::missing_package;
  }
  if (servers.contains("redis-server"))
    text += "\nInstall Redis:\n  sudo apt-get install redis-server";
  if (servers.contains("mongod"))
    text += "\nInstall MongoDB:\n  conda install -c conda-forge mongodb";
  if (!needs_build) return text;
  const bool has_several = tables_at(bench.document(), "program").size() > 1;
  return text + build_commands(bench) +
         (has_several ? "\nIf the service works without one of them, delete its [[program]]." : "");
}

std::string unreached_program_text(const std::string& program) {
  return format("program {}: no input passes through it", program);
}

void report_broken_programs(const Workbench& bench, TestResult& result) {
  auto additions = bench.file.additions;
  for (const auto& program : tables_at(bench.scenario().document, "program")) {
    const auto name = text_at(program, "name");
    const auto& added = named_table(additions, "program", name);
    if (added.find("why") == nullptr || added.find("off") == nullptr ||
        !added.find("off")->boolean())
      continue;
    std::erase(result.not_checked, unreached_program_text(name));
    const auto line = format("program {}: it is turned off, because it does not start: {}", name,
                             text_at(added, "why"));
    if (is_auxiliary(program, bench)) {
      result.not_checked.push_back(line.substr(0, line.find('\n')));
    } else {
      result.doubts.insert(
          result.doubts.begin(),
          line + "\nRepair it, or delete its [[program]] if the service works without it." +
              other_start_advice);
    }
  }
  add_start_advice(bench, result);
}

std::vector<std::string> parts_that_do_not_run(const Scenario& scenario) {
  std::vector<std::string> parts;
  // The run has shown what `init` could not read about topics and clients, but not what does not run.
  // [covers] is a stored format that has only these texts.
  for (const auto& part : covers_of(scenario).left_out) {
    if (config::has_match(part, R"(^(?!.*: not read)(.* )?(services?[ :]|\[\[program|connector))"))
      parts.push_back(part);
  }
  return parts;
}

TrialResult run_with_repairs(Workbench& bench, const Trial& trial, const std::string& what) {
  constexpr int most_repairs = 10;
  for (int attempt = 0;; ++attempt) {
    if (auto advice = launch_advice(bench); !advice.empty()) return {.doubt = std::move(advice)};
    auto result = std::move(bench.run({trial}, what).front());
    if (attempt < most_repairs && repair_start_up(bench, result.observation)) continue;
    for (const auto& [name, program] : result.observation.programs) {
      for (const auto& line : program.last_error.lines()) add_once(bench.printed_errors, line);
      if (!program.failed_exits.empty()) add_once(bench.printed_errors, program.last_line);
    }
    if (trial.plan.inputs.empty() && turn_off_culprit(bench, result.observation)) continue;
    if (result.doubt.empty()) return result;
    bool has_exited = false;
    if (const auto name = culprit_in(result.observation); !name.empty()) {
      const auto& program = result.observation.programs.at(name);
      result.doubt = breakdown_text(name, program);
      has_exited = trial.plan.inputs.empty() && !program.failed_exits.empty();
    }
    for (const auto& [name, program] : result.observation.programs) {
      const auto served = std::find_if(program.errors.rbegin(), program.errors.rend(),
                                       [](const auto& each) { return !each.server.empty(); });
      if (served != program.errors.rend() && result.doubt.find(served->text) == std::string::npos)
        result.doubt += format("\n{} {}", served->server, served->text);
    }
    if (has_match(result.doubt, not_built)) result.doubt += build_commands(bench);
    const auto module = captured(
        result.doubt, R"((?:No module named|Cannot find (?:module|package)) '([\w@][\w./-]*)')");
    if (!module.empty())
      result.doubt += format(
          "\nIf they are built, their dependencies lack {}: install its package too.", module);
    if (has_exited && !has_match(result.doubt, not_built)) result.doubt += other_start_advice;
    return result;
  }
}

}  // namespace logquake::scenario::service_test
