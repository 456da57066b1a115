// Clients that speak the wire protocol themselves, and so do what no client library would.
#pragma once

#include "scenarios/zookeeper/workloads/client_program.h"

namespace logquake::scenario {

/// Pipelines of every operation, with valid and invalid paths, flags, ACLs and versions. Reconnects
/// with a wrong password or a zxid from the future, and goes on using connections that it has left.
ClientStep protocol_step(const ClientsPlan& plan);

}  // namespace logquake::scenario
