#include "harness/campaign/seed_explorer.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "harness/campaign/branch_faults.h"
#include "harness/campaign/hunted_run.h"
#include "harness/campaign/program_runs.h"
#include "harness/campaign/state_tracker.h"
#include "harness/campaign/step_attack.h"
#include "harness/document/json_fields.h"
#include "harness/run/branch.h"
#include "harness/scenario/content_hash.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// The attacks on a seed's steps may cost the events of so many average runs. Cheap seeds thus get
// more of them, and the budget does not depend on the machine.
constexpr std::int64_t budget_in_runs = 3;
constexpr std::size_t most_branches_of_seed = 12;
constexpr std::size_t most_branches_of_run = 4;
constexpr int most_attacks_in_run = 3;

struct PlannedBranch {
  std::vector<std::string> assignments;  // also those of the branches that it descends from
  int attacks = 0;
  Duration at{};          // of the last attacked step
  std::int64_t rank = 0;  // the lowest runs first
  LOGQUAKE_FIELDS(assignments, attacks, at, rank);
};

struct ObservedRun {
  HuntedRun run;
  std::vector<StepCount> steps{};
  FailoverTimes failovers{};
  std::vector<PlannedBranch> branches{};
  LOGQUAKE_FIELDS(run, steps, failovers, branches);
};

/// The events to branch at: each new probe and kind of event, and a sample of the new contexts.
std::vector<ReachedState> pick_branch_points(std::vector<ReachedState> states,
                                             sim::Random& random) {
  random.shuffle(states);
  std::stable_partition(states.begin(), states.end(), [](const auto& one) { return one.is_major; });
  std::set<std::string_view> kinds;  // frequent kinds occur in many contexts, and would win
  std::vector<ReachedState> points;
  for (const auto& state : states) {
    if (points.size() == most_branches_of_run) break;
    if (kinds.insert(state.kind).second && (state.is_major || random.chance({1, 8})))
      points.push_back(state);
  }
  return points;
}

bool is_guided_by_steps(const Scenario& scenario) {
  const auto* faults = scenario.document.find("faults");
  const auto* guided = faults == nullptr ? nullptr : faults->find("guided");
  return guided != nullptr && guided->text() == "steps";
}

PlannedBranch extended_branch(PlannedBranch branch, const Scenario& scenario,
                              const sim::FaultPlan& attack, std::int64_t rank, Duration at = {}) {
  for (auto& assignment : branch_assignments(scenario.branch_plan, attack))
    branch.assignments.push_back(std::move(assignment));
  return {std::move(branch.assignments), branch.attacks + 1, at, rank};
}

class SeedExplorer {
 public:
  SeedExplorer(const Scenario& scenario, const SeedExploration& request)
      : scenario_(scenario),
        request_(request),
        strategy_(request.strategy.value_or(strategy_for(scenario, request.seed))),
        own_(for_seed(scenario, request.seed)) {}

  std::string explore() {
    if (request_.baseline == nullptr) return json_line(perform({}));
    std::vector<HuntedRun> runs;
    std::vector<PlannedBranch> waiting(1);
    bool has_failed = false;
    while (!waiting.empty() && !has_failed && can_afford_another(runs)) {
      const auto next = std::ranges::min_element(waiting, {}, &PlannedBranch::rank);
      auto observed = perform(*next);
      waiting.erase(next);
      waiting.insert(waiting.end(), observed.branches.begin(), observed.branches.end());
      for (const auto& step : observed.steps) seen_.insert(step.key);
      failovers_.merge(observed.failovers);
      has_failed = observed.run.verdict != report::Verdict::passed && !observed.run.is_idle;
      runs.push_back(std::move(observed.run));
    }
    const auto head = has_failed ? runs.end() - 1 : runs.begin();
    auto line = std::move(*head);
    runs.erase(head);
    line.others = std::move(runs);
    return to_line(line);
  }

 private:
  bool can_afford_another(const std::vector<HuntedRun>& runs) const {
    if (runs.size() > most_branches_of_seed) return false;
    if (runs.empty() || !is_guided_by_steps(scenario_)) return true;
    // The seed's own run stands in for the next branch.
    std::int64_t events = 0;
    for (const auto& each : runs) events += each.events;
    const auto mean = request_.baseline->mean_events();
    return events <= budget_in_runs * (mean > 0 ? mean : runs.front().events);
  }

  ObservedRun perform(const PlannedBranch& branch) const {
    if (!request_.isolate) return observe(branch);
    const auto result = request_.isolate([&] { return json_line(observe(branch)); });
    if (result.how == WorkResult::How::delivered)
      return from_json_line<ObservedRun>(result.payload);
    return dead_run(branch, result.last_words);
  }

  ObservedRun dead_run(const PlannedBranch& branch, const std::string& why) const {
    RunResult dead;
    dead.report = report_of_dead_run(scenario_, request_.seed, strategy_, why);
    return {named_run(dead, branch)};
  }

  ObservedRun observe(const PlannedBranch& branch) const {
    // The runner reports settings that conflict.
    if (!own_) return {hunted_run_of(run(scenario_, {request_.seed, strategy_}))};
    if (branch.assignments.empty()) return observe(*own_, branch);
    // From the seed's own settings: reading a [swarm] again takes longer than a run.
    const auto branched = branch_of(*own_, branch.assignments);
    return branched ? observe(*branched, branch) : dead_run(branch, branched.error().message);
  }

  ObservedRun observe(const Scenario& scenario, const PlannedBranch& branch) const {
    return is_guided_by_steps(scenario_) ? observe_steps(scenario, branch)
                                         : observe_states(scenario, branch);
  }

  template <class Watcher>
  HuntedRun run_watched(const Scenario& scenario, const PlannedBranch& branch,
                        Watcher& watcher) const {
    RunRequest request{.seed = request_.seed, .strategy = strategy_, .count_facts = true};
    request.spare_stacks = request_.spare_stacks;
    request.watch = [&watcher](sim::Simulation& simulation) { watcher.watch(simulation); };
    ProgramJournal journal;
    auto result =
        run_in_hunt(scenario, request, {request_.first_seed, request_.check_determinism}, journal);
    auto hunted = named_run(result, branch);
    keep_journal(scenario, journal, request_.directory, hunted);
    return hunted;
  }

  bool is_leaf(const HuntedRun& hunted, const PlannedBranch& branch) const {
    return request_.baseline == nullptr || branch.attacks == most_attacks_in_run ||
           hunted.verdict != report::Verdict::passed;
  }

  ObservedRun observe_states(const Scenario& scenario, const PlannedBranch& branch) const {
    StateTracker tracker;
    ObservedRun observed{run_watched(scenario, branch, tracker)};
    // Up to its last added fault a branch has only states that were seen, so new ones come later.
    std::vector<ReachedState> fresh;
    for (const auto& reached : tracker.states()) {
      const bool is_usual =
          request_.baseline != nullptr && request_.baseline->contains(reached.state);
      if (is_usual || seen_.contains(reached.state)) continue;
      observed.steps.push_back({reached.state, 1});
      fresh.push_back(reached);
    }
    if (is_leaf(observed.run, branch)) return observed;

    auto random = sim::Random(observed.run.fingerprint).split("branches");
    const auto targets = scenario.setup->targets();
    for (const auto& point : pick_branch_points(std::move(fresh), random)) {
      const auto steps = draw_branch_fault(point, scenario.mix, targets, tracker.outages(), random);
      if (steps.steps.empty()) continue;
      observed.branches.push_back(extended_branch(branch, scenario, steps, point.is_major ? 0 : 1));
    }
    return observed;
  }

  ObservedRun observe_steps(const Scenario& scenario, const PlannedBranch& branch) const {
    const auto targets = scenario.setup->targets();
    StepRecorder recorder(
        [&scenario](const sim::Payload& message) { return scenario.kit->title_of(message); },
        targets.offices, branch.attacks < most_attacks_in_run ? branch.at : Duration::max());
    ObservedRun observed{run_watched(scenario, branch, recorder)};
    observed.steps = count_steps(recorder.steps());
    if (is_leaf(observed.run, branch)) return observed;

    observed.failovers = recorder.outages().failovers();
    observed.failovers.insert(failovers_.begin(), failovers_.end());
    const AttackedRun attacked{scenario.mix, targets, recorder.outages().all(), observed.failovers};
    auto random = sim::Random(observed.run.fingerprint).split("branches");
    const auto most = branch.attacks == 0 ? most_branches_of_seed : most_branches_of_run;
    for (const auto& [step, rank] : request_.baseline->rank(new_steps(recorder), random)) {
      const auto attack = draw_attack(*step, attacked, random);
      if (attack.steps.empty()) continue;
      observed.branches.push_back(extended_branch(branch, scenario, attack, rank, step->at));
      if (observed.branches.size() == most) break;
    }
    return observed;
  }

  /// In a branch, these are the steps that its attack provoked: retries, elections, recovery.
  std::vector<const RunStep*> new_steps(const StepRecorder& recorder) const {
    std::vector<const RunStep*> steps;
    for (const auto& step : recorder.steps()) {
      if (!seen_.contains(step.context)) steps.push_back(&step);
    }
    return steps;
  }

  /// Names the run after the hunt's scenario, as `branch` would.
  HuntedRun named_run(RunResult& result, const PlannedBranch& branch) const {
    auto& report = result.report;
    auto name = name_for(scenario_, request_.seed, strategy_);
    report.content_hash = report::hex(name.content_hash);
    report.replay_command = command_for(scenario_, request_.seed, strategy_);
    if (!branch.assignments.empty()) {
      auto document = scenario_.document;
      for (const auto& assignment : branch.assignments) {
        const auto equals = assignment.find('=');
        assign(document, assignment.substr(0, equals), assignment.substr(equals + 1));
        name.sets.push_back(assignment);
        report.replay_command += format(" --set {}", shell_quoted(assignment));
      }
      name.content_hash = content_hash_of(document);
    }
    if (report.verdict == report::Verdict::nondeterministic && has_programs(scenario_.document))
      report.replay_command += " --check-determinism";
    report.name = to_string(name);
    auto hunted = hunted_run_of(result);
    hunted.added_steps = std::ssize(branch.assignments);
    return hunted;
  }

  const Scenario& scenario_;
  const SeedExploration& request_;
  sim::Strategy strategy_;
  Result<Scenario> own_;          // with the settings that the seed picks
  std::set<std::uint64_t> seen_;  // states or steps of this seed's earlier runs
  FailoverTimes failovers_;
};

}  // namespace

std::string explore_seed(const Scenario& scenario, const SeedExploration& request) {
  return SeedExplorer(scenario, request).explore();
}

std::string learn_states(const std::string& explored, StepRarity& baseline) {
  const auto observed = from_json_line<ObservedRun>(explored);
  baseline.add_run(observed.steps, observed.run.events);
  return to_line(observed.run);
}

}  // namespace logquake::scenario
