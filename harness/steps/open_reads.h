// The `consume` steps of a stepped run whose records have not all reached the test.
//
// A pending `consume` goes on polling. The run must not depend on which of its records the test
// saw, because a replay has no test. So this decides only which steps the run gets.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>

#include "harness/scenario/step.h"
#include "harness/scenario/step_result.h"

namespace logquake::scenario {

class OpenReads {
 public:
  /// For a `consume`, returns the result of the earlier one that it must continue, or null.
  std::shared_ptr<const StepResult> continued_by(const ClientCall& step) const;
  /// Says why the step would skip records that the test has not seen. It is empty if it would not.
  std::string objection_to(const ClientCall& step) const;
  /// Returns what the test gets of the step's result: the records that it has not seen.
  StepResult hand_over(const ClientCall& step, const std::shared_ptr<const StepResult>& result);
  /// Whether the test has written a text of its own after it had read records.
  bool has_test_reacted() const { return has_reacted_; }

 private:
  struct Read {
    std::shared_ptr<const StepResult> result;
    std::size_t returned = 0;
  };
  std::map<std::string, Read> open_;  // by group
  bool has_read_ = false;
  bool has_reacted_ = false;
};

}  // namespace logquake::scenario
