// The pairs of inputs that can race.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/result.h"
#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

struct RacePair {
  std::string title{};  // "the same input twice"
  std::string other{};  // "the same input"
  effects::Race race{};
  bool is_same_input = false;
  std::string sql{};  // the argument of `run-sql`, just before the race
};

/// `steps` are those of `input` in the run `calm`. `all` has the other inputs of the test too.
std::vector<RacePair> race_pairs(const Input& input, const std::vector<Input>& all,
                                 const std::vector<Step>& steps, const Observation& calm);

/// Both inputs' steps in the order of their times. The first input has `own` when it runs alone, and
/// its step `held` waits from `at` for `length`. Invariant: each of `raced` is there once, and the wait.
std::vector<RaceStep> interleaving_of(const std::vector<Step>& raced, const std::vector<Step>& own,
                                      const Step& held, Duration at, Duration length);

}  // namespace logquake::scenario::service_test
