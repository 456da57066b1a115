// What travels on a connection between clients and brokers: a body with the header of K-WIRE-2
// and 3.
#pragma once

#include <cstdint>
#include <string>

#include "models/protocol/api_key.h"
#include "models/protocol/ids.h"
#include "sim/base/bytes.h"
#include "sim/payload.h"

namespace logquake::kafka {

/// A request with its header. Both ends keep to K-WIRE-7: a broker takes the next request of a
/// connection when the previous answer has been queued, so answers come back in order.
struct RequestEnvelope {
  ApiKey api_key{};
  CorrelationId correlation_id{};
  std::string client_id{};
  sim::Payload body{};  // the request struct whose api_key this is
  /// In which its fields are meant (versions.h); -1: the newest that the broker has. Not described:
  /// whoever writes bytes writes this header itself.
  std::int16_t api_version = -1;
  /// A lookup that the wire protocol needs to serve a real client. Request faults ignore it.
  bool is_internal = false;

  LOGQUAKE_FIELDS(api_key, correlation_id, client_id);
};

/// The body of a request that the models lack, or of its response: the whole frame, with its
/// header. Only real brokers get one.
struct OpaqueFrame {
  Bytes frame{};
  LOGQUAKE_FIELDS(frame);
};

/// The version that a request is made in; -1 where nobody here speaks its key.
std::int16_t version_of(const RequestEnvelope& request);

struct ResponseEnvelope {
  CorrelationId correlation_id{};
  sim::Payload body{};  // the Response of the request's struct

  LOGQUAKE_FIELDS(correlation_id);
};

}  // namespace logquake::kafka
