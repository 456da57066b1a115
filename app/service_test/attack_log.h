// What all attacks of one test share: they run trials, and record the results here.
#pragma once

#include <cstdint>
#include <string>

#include "app/service_test/finding_list.h"

namespace logquake::scenario::service_test {

class AttackLog {
 public:
  /// Both must outlive it.
  AttackLog(Workbench& workbench, TestResult& test_result)
      : bench(workbench), result(test_result), findings(test_result) {}

  /// Prints each new finding at once.
  FaultOutcome record(const TrialResult& run, const Attempt& attempt);
  /// For a harm that the service may not be meant to prevent: "if `condition`: the state".
  FaultOutcome remark(const TrialResult& run, const Attempt& attempt, const std::string& condition);
  /// The input that is being attacked.
  TestedInput& tested() const { return result.inputs.back(); }

  Workbench& bench;
  TestResult& result;
  FindingList findings;
  std::int64_t faulty_runs = 0;
  std::int64_t steps = 0;
  bool has_parted = false;  // two equal runs had different fingerprints
};

bool has_failure(const TrialResult& run);

}  // namespace logquake::scenario::service_test
