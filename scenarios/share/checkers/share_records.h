// The rules that a leader and the share coordinator keep for the records of share groups.
#pragma once

#include <functional>
#include <vector>

#include "harness/scenario/checker.h"
#include "reports/flow.h"

namespace logquake::scenario {

/// The world shares it with the checker, which gets only trace events otherwise.
struct ShareFlowsLink {
  std::function<std::vector<report::Flow>()> flows;
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

/// K-INV-100, K-INV-102 and K-INV-103.
CheckerFactory share_records_checker();

}  // namespace logquake::scenario
