// The converters of single numbers and truth values, as keys often are: the bytes of Kafka's own
// serializers. Source: C-CNV-10; Apache Kafka 3.7.0, NumberConverter, BooleanConverter.
#pragma once

#include <optional>

#include "models/connect/data/schema.h"
#include "sim/base/bytes.h"

namespace logquake::connect {

/// `type` is int16, int32, int64, float32, float64 or boolean. Errors: data, for another type.
Result<std::optional<Bytes>> number_bytes(SchemaType type, const SchemaAndValue& data);
/// Errors: data, for another number of bytes.
Result<SchemaAndValue> number_in(SchemaType type, const std::optional<Bytes>& bytes);

}  // namespace logquake::connect
