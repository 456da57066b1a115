#include "scenarios/platform/ledger/leads_to_verdict.h"

#include "reports/plain_text.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

void report_result(const LeadsToResult& result, const Ending& ending, Findings& findings) {
  const auto& flow = result.flow;
  for (const auto& failure : result.failures)
    findings.violation("", failure.message, failure.facts);
  if (!flow.not_checked.empty())
    return findings.doubt(
        result.has_inputs ? report::DoubtKind::not_checked : report::DoubtKind::no_work,
        flow.not_checked);
  if (!ending.pending.empty())
    return findings.doubt(
        report::DoubtKind::not_checked,
        Phrase("{} cannot be compared with {}: {}", flow.from, flow.to, ending.pending.front()));
  for (const auto& doubt : result.doubts) findings.doubt(report::DoubtKind::not_checked, doubt);
  if (!result.doubts.empty()) return;
  if (flow.pending > 0) {
    findings.doubt(
        report::DoubtKind::not_checked,
        Phrase("{} of {} have not reached {} yet: their offsets are not committed, so they may "
               "still arrive; set `within` to bound the wait",
               report::counted(flow.pending, flow.unit), flow.from, flow.to));
  } else if (result.failures.empty()) {
    findings.promise("", Phrase("{} {}s of {} compared with {}", flow.total, flow.unit, flow.from,
                                result.targets));
  }
}

}  // namespace logquake::scenario::ledger
