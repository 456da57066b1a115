// PostgreSQL's protocol 3.0 for real clients: startup, login, cancelling, framing, and the client's
// half of a replication stream. Source: PG-WIRE-1, PG-WIRE-2, PG-WIRE-8.
#pragma once

#include <memory>

#include "harness/endpoint/door.h"

namespace logquake::scenario {

/// The password is asked for in cleartext, which every driver accepts and which costs no hashing.
std::unique_ptr<Interpreter> postgres_interpreter(bool asks_for_password);

}  // namespace logquake::scenario
