#include "harness/hunt/run_summary.h"

#include <algorithm>
#include <set>

#include "reports/account_text.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

ExampleRun example_run_of(const HuntedRun& run) {
  return {run.seed, run.name,
          run.command.empty() ? "logquake replay " + shell_quoted(run.name) : run.command,
          run.fingerprint, run.verdict == report::Verdict::passed};
}

void add_stalls(Unavailability& sum, std::vector<report::StallPeriod> stalls,
                const HuntedRun& run) {
  const auto time = report::unavailable_time(std::move(stalls));
  ++sum.runs;
  sum.total += time;
  if (time <= sum.longest) return;
  sum.longest = time;
  sum.longest_run = example_run_of(run);
}

TimingSummary& sum_for(std::vector<TimingSummary>& sums, const report::Timing& timing) {
  for (auto& sum : sums) {
    if (sum.from == timing.from && sum.to == timing.to) return sum;
  }
  return sums.emplace_back(TimingSummary{timing.is_write, timing.from, timing.to});
}

void add_timings(RunSummary& summary, const HuntedRun& run) {
  std::map<bool, std::vector<report::StallPeriod>> stalls;  // by is_write
  for (const auto& timing : run.timings) {
    auto& sum = sum_for(summary.timings, timing);
    sum.latency.add(timing.latency);
    add_stalls(sum.unavailable, timing.stalls, run);
    std::ranges::copy(timing.stalls, std::back_inserter(stalls[timing.is_write]));
  }
  for (auto& [is_write, all] : stalls)
    add_stalls(is_write ? summary.writes_unavailable : summary.flows_unavailable, std::move(all),
               run);
}

void add_flow_counts(std::vector<FlowCounts>& sums, const FlowCounts& flow) {
  // A `leads-to` may have the same ends as a flow that counts another unit.
  auto sum = std::ranges::find_if(sums, [&flow](const FlowCounts& known) {
    return known.kind == flow.kind && known.from == flow.from && known.to == flow.to;
  });
  if (sum == sums.end()) return sums.push_back(flow);
  sum->total += flow.total;
  sum->delivered += flow.delivered;
  sum->duplicated += flow.duplicated;
  sum->lost += flow.lost;
  sum->stale += flow.stale;
  sum->pending += flow.pending;
  sum->removed += flow.removed;
  for (const auto& [harm, count] : flow.upstream) sum->upstream[harm] += count;
}

void add_health(RunSummary& summary, const HuntedRun& run) {
  for (const auto& state : run.at_end)
    ++summary.at_end.try_emplace(state.metric, 0, run.seed, state.sentence).first->second.runs;
  std::set<std::string> seen;
  for (const auto& trouble : run.troubles) {
    const auto [key, is_new] = seen.insert(report::without_numbers(trouble.first.sentence));
    if (!is_new) continue;
    auto& known = summary.troubles[*key];
    if (known.runs++ == 0) known = {1, run.seed, report::trouble_line(trouble)};
  }
}

std::optional<Duration> slowest_of(const std::vector<TimingSummary>& timings, bool of_writes,
                                   int percent) {
  std::optional<Duration> slowest;
  for (const auto& timing : timings) {
    if (timing.is_write == of_writes)
      slowest = std::max(slowest, timing.latency.percentile(percent));
  }
  return slowest;
}

}  // namespace

std::optional<Duration> Unavailability::mean() const {
  return runs == 0 ? std::nullopt : std::optional(total / runs);
}

RunClass class_of(const HuntedRun& run) {
  const bool is_unknown = run.verdict == report::Verdict::unknown;
  if (run.verdict != report::Verdict::passed && !is_unknown) return RunClass::failed;
  if (std::ranges::count(run.outcome, report::Harm::loss, &report::HarmTotal::harm) > 0)
    return RunClass::loss;
  if (is_unknown) return RunClass::unknown;
  // Without a ledger, as in hunts of earlier releases, any anomaly may be lost data.
  const bool is_clean = run.outcome.empty() && (run.anomalies.empty() || !run.flows.empty());
  return is_clean ? RunClass::clean : RunClass::other_harm;
}

void RunSummary::add(const HuntedRun& run) {
  ++runs;
  report::add_outcome(outcome, run.outcome);
  for (const auto& total : run.outcome) {
    if (!first_harmed.try_emplace(total.harm, example_run_of(run)).second) continue;
    const auto told =
        std::ranges::find(run.explanations, kind_of(total.harm), &report::HarmExplanation::harm);
    if (told != run.explanations.end()) explanations.emplace(total.harm, *told);
  }
  if (!first_untraced_failure && run.verdict != report::Verdict::passed && !run.is_idle &&
      !run.explanations.empty() && contains(run.untraced, run.explanations.front().harm))
    first_untraced_failure = HarmedRun{run.explanations.front().harm, example_run_of(run)};
  for (const auto& harm : run.untraced) first_untraced.try_emplace(harm, example_run_of(run));
  const auto worst = class_of(run);
  ++classes[worst];
  if (worst == RunClass::failed && !first_failed) first_failed = example_run_of(run);
  if (first_seeds.size() < most_seeds) first_seeds.push_back({run.seed, worst});
  add_timings(*this, run);
  add_health(*this, run);
  if (!run.flows.empty()) ++runs_with_flows;
  for (const auto& flow : run.flows) add_flow_counts(flows, flow);
  of_runs.fold(run.fingerprint);
  for (const auto& [kind, count] : run.faults) of_fault_kinds.fold(hash64(kind));
}

const report::HarmTotal* RunSummary::total_of(report::Harm harm) const {
  const auto found = std::ranges::find(outcome, harm, &report::HarmTotal::harm);
  return found == outcome.end() ? nullptr : &*found;
}

std::optional<Duration> RunSummary::write_latency(int percent) const {
  return slowest_of(timings, true, percent);
}

std::optional<Duration> RunSummary::end_to_end_latency(int percent) const {
  return slowest_of(timings, false, percent);
}

}  // namespace logquake::scenario
