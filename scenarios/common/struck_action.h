// Which operator action a fault has invoked.
#pragma once

#include <string_view>

#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

/// `what` is "ACTION ARGUMENT". It is part of the fingerprint, so it is never reworded.
inline bool invokes(const sim::FaultStruck& struck, std::string_view action) {
  return struck.fault == "invoke" && struck.what.substr(0, struck.what.find(' ')) == action;
}

}  // namespace logquake::scenario
