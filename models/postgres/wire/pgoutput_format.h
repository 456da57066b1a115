// The bytes of pgoutput's protocol version 1, and the CopyData messages that carry them.
// Source: PG-OUT-1, PG-WIRE-8.
#pragma once

#include <functional>

#include "models/postgres/pgoutput.h"
#include "sim/base/bytes.h"

namespace logquake::postgres {

/// The schema of a type that is not built in.
using TypeSchemas = std::function<std::string(std::uint32_t type_oid)>;

/// Appends a keepalive or an XLogData. A Relation is preceded by a Type for each column whose type
/// is not built in.
void send_stream_message(const StreamMessage& message, WallTime now, const TypeSchemas& schema_of,
                         Bytes& out);

}  // namespace logquake::postgres
