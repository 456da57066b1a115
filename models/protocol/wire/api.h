// The codecs of the modelled requests, in every version from 0 to that of Kafka 4.3.1.
// Source: K-API 4.0, K-API-0h, K-MSG.
#pragma once

#include <cstdint>

#include "models/protocol/api_key.h"
#include "models/protocol/wire/field_reader.h"
#include "models/protocol/wire/field_writer.h"
#include "models/protocol/wire/form.h"
#include "sim/payload.h"

namespace logquake::kafka::wire {

/// What there is to do with one kind of body.
struct BodyCodec {
  bool (*holds)(
      const sim::Payload& body);  // whether the body is of this kind, as all below must be
  void (*write)(const sim::Payload& body, FieldWriter& out);
  sim::Payload (*read)(FieldReader& in);
  bool (*equal)(const sim::Payload& one, const sim::Payload& other);
};

/// Codecs exist from version 0 to `newest`. A Release says which versions a broker offers.
struct Api {
  ApiKey key{};
  std::int16_t newest = 0;
  std::int16_t flexible = 0;  // the first such version; beyond `newest` where there is none
  BodyCodec request{};
  BodyCodec response{};

  bool speaks(std::int16_t version) const { return version >= 0 && version <= newest; }
  Form form(std::int16_t version) const { return {version, version >= flexible}; }
};

/// Null for a key that is not among them.
const Api* api_of(ApiKey key);
/// The one whose answers are of this kind, or null.
const Api* api_answering_with(const sim::Payload& body);

}  // namespace logquake::kafka::wire
