// The table that compares a hunt's configurations, and its forms for a terminal and for Markdown.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/hunt/hunt_report.h"

namespace logquake::scenario {

struct ComparisonCell {
  std::string text;
  std::string detail{};  // a second line
  RunClass severity = RunClass::clean;
};

struct ComparisonTable {
  std::vector<ComparisonCell> heads;
  std::vector<std::vector<ComparisonCell>> rows;  // one for each scenario
  std::vector<std::string> notes;                 // what the figures leave out
};
ComparisonTable comparison_of(const HuntReport& report);

struct NotableRun {
  std::vector<std::string> shows;  // "failure", "loss"
  ExampleRun run;
};
/// The first failed run, then the first run of each harm, loss first. No run is listed twice.
std::vector<NotableRun> notable_runs(const RunSummary& summary);

/// "1.2 ms", "75 s", or "not measured".
std::string measured_text(std::optional<Duration> time);

/// The table, its notes, and the command for each first seed.
std::string comparison_text(const HuntReport& report);
std::string comparison_markdown(const HuntReport& report);

}  // namespace logquake::scenario
