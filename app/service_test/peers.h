// `test --peer`: what stands for an HTTP service that the programs read from.
#pragma once

#include <string>

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Adds a stub with memory or a program for "ADDRESS=memory", "ADDRESS=JSON" or "ADDRESS=COMMAND",
/// in place of what stood for that address. Errors: invalid_argument.
Status add_peer(const std::string& argument, Workbench& bench);

}  // namespace logquake::scenario::service_test
