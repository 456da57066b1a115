// Stands between the network and a real server. It holds the response to a commit until the tables
// have been read, so every commit that a client knows of is in the trace.
#pragma once

#include <memory>

#include "harness/endpoint/door.h"
#include "sim/network/connection.h"

namespace logquake::scenario::real_database {

class ServerProcess;

/// Starts the tasks for a program's connection, or for that of a workload or the operator.
void serve_client(std::shared_ptr<ServerProcess> server, sim::Connection connection);

/// The program's end of such a connection.
std::unique_ptr<Interpreter> proxy_interpreter();

}  // namespace logquake::scenario::real_database
