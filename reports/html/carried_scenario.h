// The scenario as a page carries it: whoever has only the page can read it, and run it again.
#pragma once

#include <string>
#include <vector>

#include "reports/run_report.h"

namespace logquake::report {

struct CarriedFile {
  std::string name;  // "scenario.toml"
  std::string text;
};

/// The first file is the scenario; the others are those that it names, and plan.toml. Passwords are
/// hidden. Nothing for no files.
std::string scenario_section(const RunReport& report, const std::vector<CarriedFile>& files);

}  // namespace logquake::report
