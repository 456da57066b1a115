#include "app/service_test/attack_log.h"

#include <algorithm>

#include "sim/base/format.h"

namespace logquake::scenario::service_test {

FaultOutcome AttackLog::record(const TrialResult& run, const Attempt& attempt) {
  if (!run.is_interrupted) ++faulty_runs;
  auto known = result.findings.size();
  auto outcome = findings.record(run, attempt);
  for (; known < result.findings.size(); ++known)
    bench.announce(format("found: {}: {}", title_of(result.findings[known]), attempt.fault));
  return outcome;
}

FaultOutcome AttackLog::remark(const TrialResult& run, const Attempt& attempt,
                               const std::string& condition) {
  if (!has_failure(run)) return record(run, attempt);
  TestResult ignored{.inputs = {TestedInput()}};
  auto outcome = FindingList(ignored).record(run, attempt);
  outcome.finding = 0;
  ++faulty_runs;
  add_once(result.remarks, format("if {}: {}", condition, outcome.state));
  return outcome;
}

bool has_failure(const TrialResult& run) {
  return !run.checker.empty() || std::ranges::any_of(run.deviations, &Deviation::is_failure);
}

}  // namespace logquake::scenario::service_test
