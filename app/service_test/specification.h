// Brings the effects file up to date with what the programs do without faults.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "app/service_test/own_commands.h"
#include "app/service_test/result.h"

namespace logquake::scenario::service_test {

struct LearntInput {
  Input input{};
  Trial reference{};  // three of it, each finished before the next
  std::vector<std::pair<Trial, TrialResult>> violations{};  // of other checkers, while learning
};

/// Gives each input of the reference run that much time, and its offset a commit.
void space_inputs(Duration latency, Duration first_input, Trial& reference);

/// Finds inputs if the bench's file has none. Its effects are merged with those that are learnt now. Adds to the doubts, remarks and unchecked places of `result`.
std::vector<LearntInput> specify(Workbench& bench, const GivenInputs& given, bool relearns,
                                 TestResult& result);

}  // namespace logquake::scenario::service_test
