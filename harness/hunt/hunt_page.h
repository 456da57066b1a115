// hunt.html: one file without scripts, which opens offline.
#pragma once

#include <string>

#include "harness/hunt/hunt_report.h"

namespace logquake::scenario {

/// The same runs give the same bytes.
std::string hunt_page(const HuntReport& report);

}  // namespace logquake::scenario
