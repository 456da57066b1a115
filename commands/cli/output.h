// The one way to standard output and standard error. Text is escaped here, so nothing that a user or a client wrote can steer a terminal or a CI runner.
#pragma once

#include <string_view>

#include "reports/campaign_summary.h"

namespace logquake::scenario {

/// To standard output, at once.
void print(std::string_view text);
/// The same for a text report, which keeps its own colours on a terminal.
void print_report(std::string_view text);
/// To standard error.
void print_error(std::string_view text);
/// Erases the line of the terminal behind standard error.
void erase_status_line();
/// The only workflow commands that get through.
void print_github_annotations(const report::CampaignSummary& summary, bool to_standard_error);
/// Whether all that was printed to standard output has arrived.
bool is_output_whole();

}  // namespace logquake::scenario
