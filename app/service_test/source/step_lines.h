// Which of the lines that a program has printed belongs to each of its steps.
#pragma once

#include <vector>

#include "app/service_test/result.h"
#include "scenarios/effects/plan/observation.h"

namespace logquake::scenario::service_test {

/// A call site with its frame in the project.
struct OwnSite {
  effects::CallSite::Kind kind{};
  Duration at{};
  SourceLine source{};  // none for `bytes`
};

/// A line for each step. Both lists are of one node, in the order of their times.
/// A step that a framework takes, such as a commit after a listener, gets the line before it.
/// A fetch has the line that subscribes, or none.
std::vector<SourceLine> lines_of_steps(const std::vector<effects::Step>& steps,
                                       const std::vector<OwnSite>& sites);

}  // namespace logquake::scenario::service_test
