// A hunt's report, told: hunt.json, a summary for a terminal, and the value that JUnit's XML,
// Markdown and annotations are made of.
#pragma once

#include <string>

#include "harness/hunt/hunt_report.h"
#include "reports/campaign_summary.h"

namespace logquake::scenario {

/// Separated by commas; once for all configurations of a scenario.
std::string scenario_names(const Campaign& campaign);

/// hunt.json. Only `seconds` and `cpu_seconds` differ between hunts with the same runs.
std::string to_json(const HuntReport& report);

/// A summary for a terminal: what failed and how it comes back, with the verdict in its last lines.
/// What the runs have covered is one line, or named.
std::string to_text(const HuntReport& report, bool names_coverage = false);
/// The same, shortened to so many lines. The verdict, the first failure and a comparison always stay.
std::string brief_text(const HuntReport& report, std::ptrdiff_t lines);

report::CampaignSummary summary_of(const HuntReport& report);

}  // namespace logquake::scenario
