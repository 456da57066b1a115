// branch: a run once more, with further faults from one event on.
#include <algorithm>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/named_run.h"
#include "commands/cli/program_gate.h"
#include "harness/document/document_secrets.h"
#include "harness/process/worker_pool.h"
#include "harness/run/branch.h"
#include "harness/run/branch_point.h"
#include "harness/run/failure.h"
#include "harness/run/missed_steps.h"
#include "harness/scenario/fault_words.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// The steps of all --fault flags. Each follows the one before it; the first has no trigger yet.
Result<sim::FaultPlan> branch_steps(const std::vector<std::string>& lines, const NamedRun& named) {
  // The nodes that exist depend on the settings that the seed picks.
  const auto own = for_seed(named.scenario, named.name.seed);
  if (!own) return own.error();
  sim::FaultPlan plan;
  for (const auto& line : lines) {
    const auto refuse = [&line](const std::string& why) {
      return Error{ErrorCode::invalid_argument, format("--fault \"{}\": {}", line, why)};
    };
    auto words = words_of(line);
    Duration delay{};
    if (words.size() > 2 && words.front() == "after") {
      if (plan.steps.empty()) return refuse("only a later --fault can begin with `after`");
      const auto parsed = parse_duration(words[1]);
      if (!parsed) return refuse(parsed.error().message);
      delay = *parsed;
      words.erase(words.begin(), words.begin() + 2);
    }
    const auto faults = faults_in_words(line_of_words(words), *own->setup, *own->kit);
    if (!faults) return refuse(faults.error().message);
    for (const auto& fault : *faults) {
      const int before = static_cast<int>(plan.steps.size()) - 1;
      plan.steps.push_back({sim::AfterStep{before, std::exchange(delay, {})}, fault});
    }
  }
  return plan;
}

/// What the original run says about the branch point. The runs here are made in child processes,
/// because a model may crash.
struct PreparedBranch {
  std::string fingerprint;  // up to the point
  std::string description;
  std::vector<std::string> assignments;
};

Result<PreparedBranch> prepare_branch(const NamedRun& named, const BranchPoint::Wanted& wanted,
                                      sim::FaultPlan steps, Duration patience) {
  const auto work = [&] {
    BranchPoint point(wanted);
    RunRequest request{.seed = named.name.seed, .strategy = named.name.strategy};
    request.watch = [&point](sim::Simulation& simulation) { point.watch(simulation); };
    auto result = run(named.scenario, request);
    note_change(named.recording, result.report);
    const auto trigger = point.trigger(result);
    if (!trigger) return "?" + trigger.error().message;
    steps.steps.front().when = *trigger;
    auto description = point.description();
    std::ranges::replace(description, '\n', ' ');
    return format("{}\n{}\n{}", report::hex(point.fingerprint()), description,
                  joined(branch_assignments(named.scenario.branch_plan, steps), "\n"));
  };
  const auto result = run_in_child(work, patience);
  if (result.how != WorkResult::How::delivered)
    return Error{ErrorCode::invalid_argument, "the run does not finish: " + result.last_words};
  if (result.payload.starts_with('?'))
    return Error{ErrorCode::invalid_argument, result.payload.substr(1)};
  PreparedBranch prepared;
  std::istringstream lines(result.payload);
  std::getline(lines, prepared.fingerprint);
  std::getline(lines, prepared.description);
  for (std::string line; std::getline(lines, line);) prepared.assignments.push_back(line);
  return prepared;
}

/// Why the branch is not the run that was asked for; empty if it is.
std::string flaw_of_branch(const Scenario& branch, const RunName& name,
                           const BranchPoint::Wanted& wanted, const PreparedBranch& prepared) {
  BranchPoint point(wanted);
  std::vector<sim::FaultMissed> misses;
  RunRequest request{.seed = name.seed, .strategy = name.strategy};
  request.watch = [&](sim::Simulation& simulation) {
    point.watch(simulation);
    simulation.trace().subscribe([&misses](const sim::TraceEvent& event) {
      if (const auto* missed = event.as<sim::FaultMissed>()) misses.push_back(*missed);
    });
  };
  const auto result = run(branch, request);
  const auto count = std::ssize(prepared.assignments);
  if (report::hex(point.fingerprint()) != prepared.fingerprint ||
      std::ssize(result.plan.steps) < count) {
    return "this fault changes how the scenario is set up, so the run would differ before that "
           "point; add it to the scenario as a [[fault]] instead";
  }
  sim::FaultPlan added{{result.plan.steps.end() - count, result.plan.steps.end()}};
  const int first = sim::next_number(result.plan) - static_cast<int>(count);
  added.steps.front().number = first;
  // A failure ends the run, and may rightly come before the later faults.
  if (is_failure(result.report.verdict)) added.steps.resize(1);
  return joined(missed_steps(added, name.seed, result.struck, misses), "; ");
}

}  // namespace

int branch_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  if (settings.at.empty() || settings.faults.empty())
    return bad_input("branch: --at and --fault are required (see `logquake branch --help`)");
  const auto named = find_named_run("branch", settings.subject, catalog);
  if (!named || !can_start_programs(named->scenario, named->files.scenario_path()))
    return exit_bad_input;
  const auto secrets = secrets_of(named->scenario.document, settings.faults);
  const auto refuse = [&secrets](const std::string& why) {
    return bad_input("branch: " + secrets.hide(why));
  };
  if (named->scenario.journal)
    return refuse("the recorded clients of a served session cannot react to another fault");
  const auto wanted = BranchPoint::parse(settings.at, *named->scenario.kit);
  if (!wanted) return refuse(format("--at {}: {}", settings.at, wanted.error().message));
  const auto steps = branch_steps(settings.faults, *named);
  if (!steps) return refuse(steps.error().message);

  const auto patience = arguments->patience.value_or(1h);
  const auto prepared = prepare_branch(*named, *wanted, *steps, patience);
  if (!prepared) return refuse(format("--at {}: {}", settings.at, prepared.error().message));
  const auto branch = branch_of(named->scenario, prepared->assignments);
  if (!branch) return refuse(branch.error().message);
  // If this child dies, so does the run below, which reports it as a crash.
  const auto flaw = run_in_child(
      [&] { return flaw_of_branch(*branch, named->name, *wanted, *prepared); }, patience);
  if (!flaw.payload.empty()) return refuse(flaw.payload);

  print_error(format("logquake: branching at {}\n", secrets.hide(prepared->description)));
  KeptRun kept;
  kept.seed = named->name.seed;
  kept.strategy = named->name.strategy;
  return run_and_keep(*branch, kept, settings);
}

}  // namespace logquake::scenario
