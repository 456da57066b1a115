// Requests and answers as the bytes that real clients and brokers exchange: header and body,
// without the int32 length that precedes them on TCP. Source: K-WIRE-1 to 6, K-WIRE-9, K-WIRE-10.
#pragma once

#include <cstddef>
#include <cstdint>

#include "models/protocol/api_key.h"
#include "models/protocol/envelope.h"
#include "models/protocol/errors.h"
#include "sim/base/bytes.h"

namespace logquake::kafka::wire {

inline constexpr std::size_t longest_frame = 104857600;  // socket.request.max.bytes (K-WIRE-1)

/// In version_of(request). Errors: UNSUPPORTED_VERSION (a key or version that nobody speaks, or a
/// field that the version lacks holds a value), INVALID_REQUEST (the body is of another kind).
Outcome<Bytes> encode_request(const RequestEnvelope& request);
/// Errors: UNSUPPORTED_VERSION; INVALID_REQUEST for bytes that are no such request, too many or too
/// few. A broker closes the connection for either (K-WIRE-9), but see K-API-18.
Outcome<RequestEnvelope> decode_request(ByteView frame);

/// The answer to a request of `key` in `version`. Errors: as for requests.
Outcome<Bytes> encode_response(const ResponseEnvelope& response, ApiKey key, std::int16_t version);
/// The same without the fields that the version lacks: for an older client.
Outcome<Bytes> encode_response_as_far_as_it_fits(const ResponseEnvelope& response, ApiKey key,
                                                 std::int16_t version);
Outcome<ResponseEnvelope> decode_response(ByteView frame, ApiKey key, std::int16_t version);

}  // namespace logquake::kafka::wire
