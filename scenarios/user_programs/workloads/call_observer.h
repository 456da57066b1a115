// Trace events for the HTTP requests that one program sends to another.
#pragma once

#include <memory>
#include <string>

#include "harness/endpoint/door.h"

namespace logquake::scenario {

/// Wraps the raw stream of a connection that a program has accepted from the node `caller`. It
/// records nothing for other protocols, and for an `http` workload, which has its own events.
/// `owes_answer`, which must outlive it, says whether a request has no response yet.
std::unique_ptr<Interpreter> call_observer(std::unique_ptr<Interpreter> inner, std::string caller,
                                           bool& owes_answer);

}  // namespace logquake::scenario
