// Whom a fault strikes.
#pragma once

#include <algorithm>
#include <string_view>

#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

/// Whether it names the machine, or no machine at all and so everybody.
inline bool concerns(const sim::FaultStruck& fault, std::string_view machine) {
  return fault.nodes.empty() ||
         std::find(fault.nodes.begin(), fault.nodes.end(), machine) != fault.nodes.end();
}

}  // namespace logquake::scenario
