// The gap of every result on modelled clients: the application's own code did not run.
#pragma once

#include <string>
#include <vector>

#include "reports/covers.h"

namespace logquake::report {

/// The entry for Covers::left_out. Both lists have "FILE:LINE".
std::string unrun_code_gap(const std::vector<std::string>& handlers,
                           const std::vector<std::string>& sends);
bool is_unrun_code_gap(const std::string& gap);
/// Whether covers_lines() begins with that gap. It then comes directly after the verdict.
bool has_unrun_code(const Covers& covers);

}  // namespace logquake::report
