#include "models/protocol/wire/byte_carrier.h"

#include <cstdint>
#include <utility>

#include "models/protocol/control.h"
#include "models/protocol/envelope.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/api.h"
#include "models/protocol/wire/frame.h"
#include "sim/base/check.h"
#include "sim/base/format.h"

namespace logquake::kafka::wire {
namespace {

std::int16_t version_of_answer(const Api& api, const sim::Payload& body) {
  // Since version 5 errors stand beside topic ids; simulated brokers name the topics.
  const auto* leaders = body.as<LeaderAndIsrResponse>();
  if (leaders && !leaders->partition_errors.empty()) return 4;
  const auto* added = body.as<AddPartitionsToTxnResponse>();
  if (added && !added->results_by_topic.empty()) return 3;  // the form that producers get
  const auto* range = range_of(api.key);
  return range ? range->max : api.newest;
}

template <class Envelope>
sim::Payload arrived(const BodyCodec& codec, ApiKey key, const Envelope& sent,
                     Outcome<Envelope> read) {
  LOGQUAKE_CHECK(read.ok(), to_string(read.error()));
  LOGQUAKE_CHECK(codec.equal(sent.body, read->body),
                 format("{} is the same after its way as bytes", name_of(key)));
  return std::move(*read);
}

sim::Payload carried(const RequestEnvelope& request) {
  const auto bytes = encode_request(request);
  LOGQUAKE_CHECK(bytes.ok(), to_string(bytes.error()));
  auto read = decode_request(*bytes);
  if (read) read->api_version = request.api_version;  // -1 says that nobody chose
  if (read) read->is_internal = request.is_internal;
  return arrived(api_of(request.api_key)->request, request.api_key, request, std::move(read));
}

sim::Payload carried(const ResponseEnvelope& response) {
  const auto* api = api_answering_with(response.body);
  LOGQUAKE_CHECK(api != nullptr, "an answer to Kafka's clients is one of Kafka's");
  const auto version = version_of_answer(*api, response.body);
  const auto bytes = encode_response(response, api->key, version);
  LOGQUAKE_CHECK(bytes.ok(), to_string(bytes.error()));
  return arrived(api->response, api->key, response, decode_response(*bytes, api->key, version));
}

}  // namespace

sim::Payload carried_as_bytes(sim::Payload message) {
  if (const auto* request = message.as<RequestEnvelope>()) return carried(*request);
  if (const auto* response = message.as<ResponseEnvelope>()) return carried(*response);
  return message;
}

}  // namespace logquake::kafka::wire
