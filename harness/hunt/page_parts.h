// What hunt.html and advice.html share.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/hunt/run_summary.h"

namespace logquake::scenario {

/// Everything up to <main>, for a page that runs no script and loads nothing. Escapes `title`.
std::string page_opening(std::string_view title, std::string_view own_style);

/// The sums of all runs, for the drawing of the pipeline.
std::vector<report::Flow> summed_flows(const RunSummary& summary);

}  // namespace logquake::scenario
