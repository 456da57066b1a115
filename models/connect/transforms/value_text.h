// Values as the text that Cast and headers make of them. Source: Apache Kafka 3.7.0, Values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "models/connect/data/schema.h"

namespace logquake::connect {

/// The milliseconds since 1970 of a Date, a Time or a Timestamp; nothing of other values.
std::optional<std::int64_t> instant_in(const SchemaAndValue& data);
/// Instants by ISO 8601, bytes in base64, lists, maps and structs much as JSON.
std::string value_text(const SchemaAndValue& data);

}  // namespace logquake::connect
