// Values as JsonConverter writes them into the payload of its envelope, and reads them. Source:
// C-CNV-5 to 7; Apache Kafka 3.7.0, JsonConverter.
#pragma once

#include <string>

#include "models/connect/data/json.h"
#include "models/connect/data/schema.h"

namespace logquake::connect {

/// Appends a value that fits its schema; without one (null) it goes by its own type. With
/// `decimal_numeric` decimals are numbers, else base64.
void append_payload(std::string& out, const Schema* schema, const Value& value,
                    bool decimal_numeric, bool fills_nulls = true);

/// The value that `json` is under the schema, or by itself without one. A null `json` is a missing
/// member. Errors: data.
Result<Value> read_payload(const SchemaRef& schema, const Json* json,
                           bool replace_null_with_default);

}  // namespace logquake::connect
