#include "reports/judge/judge.h"

#include <algorithm>

#include "reports/judge/findings.h"
#include "reports/judge/rules.h"
#include "reports/outcome.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

void judge_gaps(const RunReport& observed, Judgement& result) {
  const auto add = [&result](const Phrase& label, const std::vector<Phrase>& gaps) {
    for (const auto& gap : gaps)
      result.doubts.push_back(
          {DoubtKind::not_checked, Phrase("--forbid gaps: {}: {}", label, gap)});
  };
  add(Phrase("guessed"), verbatim(observed.covers.guessed));
  add(Phrase("left out"), verbatim(observed.covers.left_out));
  add(Phrase("notice"), verbatim(observed.covers.notices));
  add(Phrase("not checked"), not_checked_of(observed));
}

/// A sink that has written nothing had work if records are waiting for it.
bool has_unexplained_backlog(const RunReport& observed) {
  if (std::ranges::any_of(observed.links, &LinkStatus::has_backlog) && observed.pending.empty())
    return true;
  return std::ranges::any_of(observed.flows, [&observed](const Flow& flow) {
    return flow.kind != PipelineStage::outside &&
           dead_end_of(flow, observed.anomalies) == nullptr &&
           std::ranges::any_of(flow.causes, [](const FlowCause& cause) {
             return cause.harm == Harm::outage && !cause.is_upstream;
           });
  });
}

}  // namespace

Judgement judge(const RunReport& observed, const Bans& bans, const RunEnd& end) {
  Judgement result{.violations = observed.violations, .doubts = end.doubts};
  judge_deviations(observed, result);
  if (bans.gaps && end.phase != RunEnd::Phase::serving) judge_gaps(observed, result);
  // A run that has failed already keeps its first reason.
  if (end.phase != RunEnd::Phase::cut_short && result.violations.empty())
    judge_flows(observed, bans, end, result);
  const bool has_failed = !result.violations.empty();
  if (end.phase == RunEnd::Phase::settled) judge_links(observed, bans, end, result);
  if (end.phase != RunEnd::Phase::cut_short && !has_failed) judge_data(observed, bans, end, result);

  auto doubts = std::exchange(result.doubts, {});
  if (!end.crash.empty()) {
    result.verdict = Verdict::crashed;
    result.stop = end.crash;
  } else if (!result.violations.empty()) {
    result.verdict = Verdict::violated;
    result.stop = result.violations.front().allow ? Phrase("data is lost or wrong")
                                                  : Phrase("an invariant was violated");
  } else if (!end.limit.empty()) {
    result.verdict = Verdict::unknown;
    result.stop = end.limit;
  } else if (!doubts.empty()) {
    result.verdict = Verdict::unknown;
    for (const auto& doubt : doubts) result.stop += (result.stop.empty() ? "" : "; ") + doubt.why;
    result.is_idle =
        end.has_drawn_faults && !has_unexplained_backlog(observed) &&
        std::ranges::count(doubts, DoubtKind::no_work, &Doubt::kind) == std::ssize(doubts);
    const auto is_harmless = [](const Doubt& each) {
      return each.kind == DoubtKind::no_work || each.kind == DoubtKind::not_checked;
    };
    const auto is_empty = [](const Flow& flow) { return flow.total == 0; };
    const auto is_drained = [](const Flow& flow) { return flow.pending == 0; };
    result.wrote_nothing =
        !end.has_failed_step && std::ranges::all_of(doubts, is_harmless) &&
        std::ranges::all_of(observed.flows, end.has_unused_writer ? +is_drained : +is_empty);
    result.doubts = std::move(doubts);
  } else {
    result.stop = Phrase("the workload is done and everything has converged");
  }
  return result;
}

void store_judgement(Judgement judgement, RunReport& report) {
  report.verdict = judgement.verdict;
  report.stop = std::move(judgement.stop);
  report.violations = std::move(judgement.violations);
  report.links = std::move(judgement.links);
  report.is_idle = judgement.is_idle;
  report.wrote_nothing = judgement.wrote_nothing;
  for (auto& doubt : judgement.doubts) {
    report.doubts.push_back(std::move(doubt.why));
    report.doubt_kinds.push_back(doubt.kind);
  }
}

}  // namespace logquake::report
