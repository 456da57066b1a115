// Connect's schemas as Avro's and back, in the way of Confluent's AvroConverter: what Avro has no word
// for stands in properties that begin with "connect.". Source: C-CNV-13; Apache Avro 1.11.
#pragma once

#include <optional>
#include <string>

#include "models/connect/data/avro_types.h"
#include "models/connect/data/json.h"
#include "models/connect/data/schema.h"

namespace logquake::connect {

/// Errors: data, for a name that Avro does not allow and for a map whose keys are no texts.
Result<Json> avro_schema_of(const Schema& schema);
/// A union beyond null and one type becomes a struct with a field per branch; `has_full_names` keeps
/// the namespaces in their names. Errors: data, for recursive and for very large schemas.
Result<SchemaRef> connect_schema_of(const AvroType& avro, bool has_full_names);
/// Whether the union becomes its one non-null branch, made optional.
bool is_nullable_type(const AvroType& choice);
/// Parses it first. Errors: data.
Result<SchemaRef> schema_of_avro(const Json& avro);

/// Why who has the `reader` schema cannot read what was written with the other; nothing where it can.
std::optional<std::string> avro_incompatibility(const Schema& reader, const Schema& writer);

}  // namespace logquake::connect
