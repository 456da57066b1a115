#include "sim/faults/fault_traits.h"

namespace logquake::sim {

std::string_view name_of(FaultFamily family) {
  switch (family) {
    case FaultFamily::network:
      return "network";
    case FaultFamily::crash:
      return "crash";
    case FaultFamily::disk:
      return "disk";
    case FaultFamily::clock:
      return "clock";
    case FaultFamily::partition:
      return "partition";
    case FaultFamily::slowness:
      return "slowness";
    case FaultFamily::refusal:
      return "refusal";
    case FaultFamily::succession:
      return "succession";
    case FaultFamily::moment:
      return "moment";
    case FaultFamily::hold:
      return "hold";
    case FaultFamily::damage:
      return "damage";
    case FaultFamily::bandwidth:
      return "bandwidth";
    case FaultFamily::deed:
      return "deed";
    case FaultFamily::absence:
      return "absence";
    case FaultFamily::client:
      return "client";
    case FaultFamily::aimed:
      return "aimed";
  }
  return "unknown";
}

}  // namespace logquake::sim
