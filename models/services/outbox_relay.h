// The polling publisher: it sends the rows of an outbox in their order, and deletes each when it is
// acknowledged. Source: S-PAT-31.
#pragma once

#include "models/services/instance.h"

namespace logquake::services {

/// Blocks until the table is there.
void make_outbox(ServiceInstance& instance);
[[noreturn]] void relay_outbox(ServiceInstance& instance);

}  // namespace logquake::services
