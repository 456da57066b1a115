// A real client's replication stream, between the listener and the server. Source: PG-WIRE-8.
#pragma once

#include <cstdint>

#include "sim/base/bytes.h"
#include "sim/base/fields.h"

namespace logquake::postgres {

/// Bytes for the client. The first one answers START_REPLICATION. From then on the listener sends
/// StatusUpdate and StreamRead, which are not answered, and finally one EndStream.
struct StreamData {
  Bytes bytes{};
  std::int64_t messages = 0;  // how many count against `stream_window`
  LOGQUAKE_FIELDS(bytes);
};

/// From the listener: the stream is over. Answered with the BackendBatch that ends the command.
/// The server sends it after an error, to ask for the listener's.
struct EndStream {
  template <class Io>
  void io(Io&) {}
};

}  // namespace logquake::postgres
