// What of a long run its page carries.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "reports/run_report.h"

namespace logquake::report {

/// Facts and messages in their order, and what was left out of them.
struct PageChoice {
  std::vector<const sim::RecordedFact*> facts;
  std::vector<const sim::RecordedMessage*> messages;
  std::vector<std::pair<Instant, Instant>> whole;  // where nothing was left out
  bool is_thinned = false;
};

PageChoice whole_run(const RunReport& report);

/// All that happened within `around` of a fault or violation, all facts of `needed` kinds, and of
/// the rest one in `stride`.
PageChoice thinned_run(const RunReport& report, const std::set<std::string>& needed,
                       Duration around, std::size_t stride);

}  // namespace logquake::report
