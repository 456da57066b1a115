// Decodes Avro into Connect's values. Source: Apache Avro 1.11, "Binary Encoding".
#pragma once

#include <optional>

#include "models/connect/data/avro_types.h"
#include "models/connect/data/schema.h"

namespace logquake::connect {

/// `schema` is connect_schema_of(avro). Nothing for malformed bytes, for more than most_avro_steps
/// values, and for a decimal of more than most_decimal_digits bytes.
std::optional<Value> read_avro(ByteView bytes, const AvroType& avro, const SchemaRef& schema);

}  // namespace logquake::connect
