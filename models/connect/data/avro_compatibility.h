// Whether data of one Avro schema can be read with another. Source: Apache Avro 1.11, "Schema
// Resolution", and SchemaCompatibility, whose answers testdata/avro.answers has.
#pragma once

#include <optional>
#include <string>

#include "models/connect/data/avro_types.h"

namespace logquake::connect {

/// The first incompatibility, beginning with Avro's name for it ("TYPE_MISMATCH, …"); nothing if
/// there is none. Errors: data, where the comparison exceeds most_avro_steps or most_avro_depth.
Result<std::optional<std::string>> find_incompatibility(const AvroType& reader,
                                                        const AvroType& writer);

}  // namespace logquake::connect
