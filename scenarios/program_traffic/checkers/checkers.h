// Findings about users' programs that need no [[expect]]. excuses.h says when each is made.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "harness/scenario/checker.h"

namespace logquake::scenario::traffic {

std::unique_ptr<Checker> early_commits();
std::unique_ptr<Checker> lost_sends();
std::unique_ptr<Checker> zombie_writes();
std::unique_ptr<Checker> rebalance_storms();
std::unique_ptr<Checker> lasting_lag();
std::unique_ptr<Checker> open_transactions();
std::unique_ptr<Checker> connection_leaks();

/// Reports an anomaly under the excuse's rule, or a violation where the scenario forbids it.
inline void report_finding(Findings& findings, const Excuse& excuse, Breach breach) {
  breach.clause = excuse.clause;
  findings.breach(std::move(breach), {&excuse});
}

}  // namespace logquake::scenario::traffic
