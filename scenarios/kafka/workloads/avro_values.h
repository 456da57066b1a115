// Encodes a workload's JSON values as Avro. Source: Apache Avro 1.11, "Binary Encoding".
#pragma once

#include <cstdint>
#include <string_view>

#include "models/connect/data/avro_types.h"
#include "sim/base/bytes.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// With Confluent's framing: a zero, the schema's id, and the value. A union takes its first branch
/// that fits, and a missing field its default.
/// Errors: invalid_argument, with the path of the field that does not fit.
Result<Bytes> avro_value(std::string_view json, const connect::AvroType& schema, std::int32_t id);

}  // namespace logquake::scenario
