#include "harness/hunt/hunted_run.h"

#include <algorithm>

#include "harness/document/json_fields.h"
#include "reports/account_text.h"
#include "reports/judge/causes.h"

namespace logquake::scenario {

namespace {

template <class T>
Result<T> parsed(std::string_view line) {
  try {
    return from_json_line<T>(line);
  } catch (const std::exception& trouble) {
    return Error{ErrorCode::corrupt, trouble.what()};
  }
}

}  // namespace

HuntedRun hunted_run_of(const RunResult& result) {
  const auto& report = result.report;
  HuntedRun run{.scenario = report.scenario,
                .content_hash = report.content_hash,
                .seed = report.seed,
                .strategy = report.strategy,
                .verdict = report.verdict,
                .failures = failures_of(report),
                .name = report.name,
                .command = {},
                .fingerprint = report.fingerprint,
                .events = report.events,
                .simulated = report.simulated,
                .probes = {},
                .faults = result.fault_counts,
                .facts = result.fact_counts,
                .anomalies = {},
                .pending = texts_of(report.pending),
                .is_idle = report.is_idle,
                .outcome = report::outcome_of(report),
                .not_checked = texts_of(report::not_checked_of(report)),
                .untraced = report::untraced_harms(report)};
  run.timings = result.timings;
  run.explanations = report::explanations_of(report);
  const auto& account = report::account_of(report);
  for (const auto& state : account.at_end) {
    if (std::ranges::count(run.at_end, state.metric, &report::EndState::metric) == 0)
      run.at_end.push_back(state);
  }
  run.troubles = account.troubles;
  run.troubles.resize(std::min<std::size_t>(run.troubles.size(), 3));
  for (const auto& flow : report.flows) {
    if (!flow.not_checked.empty()) continue;
    run.flows.push_back({flow.kind, flow.from, flow.to, flow.unit, flow.total, flow.delivered,
                         flow.duplicated, flow.lost, flow.stale, flow.pending, flow.removed});
    for (const auto& cause : flow.causes) {
      if (cause.is_upstream)
        run.flows.back().upstream[std::string(name_of(cause.harm))] += cause.count;
    }
  }
  // `replay NAME` alone would be refused.
  const bool needs_flag = report.replay_command.find(" --allow-programs") != std::string::npos;
  if (!run.outcome.empty() || needs_flag) run.command = report.replay_command;
  if (report.verdict != report::Verdict::passed) {
    run.command = report.replay_command;
    // Verdicts come with a reason; a run without one would not come back from its line.
    if (run.failures.empty())
      run.failures.push_back({std::string(name_of(report.verdict)), "", "", ""});
  }
  for (const auto& [probe, tally] : result.probes) {
    if (tally.held + tally.failed > 0) run.probes[probe] = tally;
  }
  for (const auto& anomaly : report.anomalies) {
    auto same = std::find_if(run.anomalies.begin(), run.anomalies.end(), [&](const auto& known) {
      return known.checker == anomaly.checker && known.clause == anomaly.clause;
    });
    if (same == run.anomalies.end()) {
      same = run.anomalies.insert(same, {anomaly.checker, anomaly.clause, 0});
    }
    same->count += anomaly.count;
  }
  std::sort(run.anomalies.begin(), run.anomalies.end(), [](const auto& left, const auto& right) {
    return std::tie(left.checker, left.clause) < std::tie(right.checker, right.clause);
  });
  return run;
}

std::vector<const HuntedRun*> runs_of_line(const HuntedRun& line) {
  std::vector<const HuntedRun*> runs;
  for (const auto& other : line.others) runs.push_back(&other);
  runs.insert(line.added_steps == 0 ? runs.begin() : runs.end(), &line);
  return runs;
}

std::string to_line(const HuntedRun& run) { return json_line(run); }

Result<HuntedRun> parse_hunted_run(std::string_view line) { return parsed<HuntedRun>(line); }

std::string to_line(const RunTiming& timing) { return json_line(timing); }

Result<RunTiming> parse_timing(std::string_view line) { return parsed<RunTiming>(line); }

}  // namespace logquake::scenario
