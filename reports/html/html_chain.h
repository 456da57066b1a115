// How it came to a violation, link by link.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "reports/run_report.h"

namespace logquake::report {

/// Returns the attribute that leads the page's script from an element to a trace event.
using RowMarks = std::function<std::string(sim::EventId)>;

/// What is proved is marked, links that say the same of others are folded, and where nothing
/// happened for long it says why. Empty where no fact was kept.
std::string chain_section(const RunReport& report, const Violation& violation,
                          const RowMarks& mark_of);

/// " …and 3 more by 20.718s"; empty for none.
std::string more_by(std::int64_t count, Instant until);

}  // namespace logquake::report
