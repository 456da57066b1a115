#include "harness/hunt/seed_explorer.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "harness/document/json_fields.h"
#include "harness/hunt/branch_faults.h"
#include "harness/hunt/hunted_run.h"
#include "harness/hunt/program_runs.h"
#include "harness/hunt/state_tracker.h"
#include "harness/run/branch.h"
#include "harness/scenario/content_hash.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t most_branches_of_seed = 12;
constexpr std::size_t most_branches_of_run = 4;
constexpr int most_added_faults = 3;

struct PlannedBranch {
  std::vector<std::string> assignments;  // also those of the branches that it descends from
  int added_faults = 0;
  bool is_major = false;  // as the state of its last fault
  LOGQUAKE_FIELDS(assignments, added_faults, is_major);
};

struct ObservedRun {
  HuntedRun run;
  std::vector<std::uint64_t> new_states{};
  std::vector<PlannedBranch> branches{};
  LOGQUAKE_FIELDS(run, new_states, branches);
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

PlannedBranch extended_branch(PlannedBranch branch, const Scenario& scenario,
                              const sim::FaultPlan& fault, const ReachedState& point) {
  for (auto& assignment : branch_assignments(scenario.branch_plan, fault))
    branch.assignments.push_back(std::move(assignment));
  return {std::move(branch.assignments), branch.added_faults + 1, point.is_major};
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
    while (!waiting.empty() && !has_failed && runs.size() <= most_branches_of_seed) {
      const auto next = std::ranges::max_element(waiting, {}, &PlannedBranch::is_major);
      auto observed = perform(*next);
      waiting.erase(next);
      waiting.insert(waiting.end(), observed.branches.begin(), observed.branches.end());
      seen_.insert(observed.new_states.begin(), observed.new_states.end());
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

  HuntedRun run_watched(const Scenario& scenario, const PlannedBranch& branch,
                        StateTracker& tracker) const {
    RunRequest request{.seed = request_.seed, .strategy = strategy_, .count_facts = true};
    request.spare_stacks = request_.spare_stacks;
    request.watch = [&tracker](sim::Simulation& simulation) { tracker.watch(simulation); };
    ProgramJournal journal;
    auto result =
        run_in_hunt(scenario, request, {request_.first_seed, request_.check_determinism}, journal);
    auto hunted = named_run(result, branch);
    keep_journal(scenario, journal, request_.directory, hunted);
    return hunted;
  }

  bool is_leaf(const HuntedRun& hunted, const PlannedBranch& branch) const {
    return request_.baseline == nullptr || branch.added_faults == most_added_faults ||
           hunted.verdict != report::Verdict::passed;
  }

  ObservedRun observe(const Scenario& scenario, const PlannedBranch& branch) const {
    StateTracker tracker;
    ObservedRun observed{run_watched(scenario, branch, tracker)};
    // Up to its last added fault a branch has only states that were seen, so new ones come later.
    std::vector<ReachedState> fresh;
    for (const auto& reached : tracker.states()) {
      const bool is_usual =
          request_.baseline != nullptr && request_.baseline->contains(reached.state);
      if (is_usual || seen_.contains(reached.state)) continue;
      observed.new_states.push_back(reached.state);
      fresh.push_back(reached);
    }
    if (is_leaf(observed.run, branch)) return observed;

    auto random = sim::Random(observed.run.fingerprint).split("branches");
    const auto targets = scenario.setup->targets();
    for (const auto& point : pick_branch_points(std::move(fresh), random)) {
      const auto steps = draw_branch_fault(point, scenario.mix, targets, tracker.outages(), random);
      if (steps.steps.empty()) continue;
      observed.branches.push_back(extended_branch(branch, scenario, steps, point));
    }
    return observed;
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
  std::set<std::uint64_t> seen_;  // the states of this seed's earlier runs
};

}  // namespace

std::string explore_seed(const Scenario& scenario, const SeedExploration& request) {
  return SeedExplorer(scenario, request).explore();
}

std::string learn_states(const std::string& explored, std::set<std::uint64_t>& baseline) {
  const auto observed = from_json_line<ObservedRun>(explored);
  baseline.insert(observed.new_states.begin(), observed.new_states.end());
  return to_line(observed.run);
}

}  // namespace logquake::scenario
