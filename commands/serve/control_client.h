// The other end of the control port.
#pragma once

#include <string>

#include "harness/steps/control_reply.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// Says the words at `address`, "127.0.0.1:8080" with or without "http://", and blocks for the reply.
/// Errors: invalid_argument; connection_refused where nobody answers; corrupt where somebody else
/// does.
Result<ControlReply> call_control(const std::string& address, const std::string& words);

}  // namespace logquake::scenario
