#include "harness/run/verdict.h"

#include <algorithm>
#include <utility>

#include "harness/run/failure.h"
#include "sim/base/format.h"

namespace logquake::scenario {

void settle_verdict(report::RunReport& report, RunEnd end) {
  report.stop = end.stop.message.empty() ? std::string(name_of(end.stop.reason)) : end.stop.message;
  for (const auto* found : end.findings) {
    for (const auto& why : found->unknowns())
      end.doubts.push_back(format("{}: {}", found->checker(), why));
  }
  // A program that cannot run is a doubt of liveness, and the cause of all others.
  if (end.has_programs)
    std::stable_partition(end.doubts.begin(), end.doubts.end(),
                          [](const auto& why) { return why.starts_with(liveness_checker); });
  if (end.stop.is_crash()) {
    report.verdict = report::Verdict::crashed;
    report.stop = format("{}: {}", name_of(end.stop.reason), end.stop.message);
  } else if (end.is_violated) {
    report.verdict = report::Verdict::violated;
    report.stop = "an invariant was violated";
  } else if (end.stop.reason == sim::Stop::Reason::max_events) {
    report.verdict = report::Verdict::unknown;
    report.stop = format("the run reached its limit of {} events", end.max_events);
  } else if (!end.doubts.empty()) {
    report.verdict = report::Verdict::unknown;
    report.stop = end.doubts.front();
    for (std::size_t at = 1; at < end.doubts.size(); ++at) report.stop += "; " + end.doubts[at];
    report.doubts = std::move(end.doubts);
    report.is_idle = end.is_idle;
  } else {
    report.verdict = report::Verdict::passed;
    report.stop = "the workload is done and everything has converged";
  }
}

}  // namespace logquake::scenario
