// What transformations ask of keys and values, and how they make new ones, with Java's complaints.
// Source: Apache Kafka 3.7.0, Struct, SchemaBuilder, transforms.util.Requirements.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/schema.h"

namespace logquake::connect {

/// Errors: data, where it is of another kind or null; `purpose` is what it was needed for.
Result<const Struct*> require_struct(const SchemaAndValue& data, std::string_view purpose);
Result<Entries> require_map(const SchemaAndValue& data, std::string_view purpose);

/// What Java says to whoever asks a schema that is no struct's for its fields.
inline Error no_fields() { return data_error("Cannot list fields on non-struct type"); }

/// A field with its value, which is its default where it has none.
struct FieldValue {
  std::string name;
  SchemaAndValue data;
};
std::vector<FieldValue> fields_of(const Struct& structure);
/// The first of that name, or null.
FieldValue* field_named(std::vector<FieldValue>& fields, std::string_view name);

/// A required struct's schema without fields that has the other's name, version, documentation and
/// parameters.
Schema basics_of(const Schema& schema);
/// A struct of `shell` with these fields. Errors: schema_builder, for a name that stands twice;
/// data, for a null in a required field.
Result<SchemaAndValue> make_struct(Schema shell, std::vector<FieldValue> fields);
/// Its schema alone. Errors: schema_builder.
Result<SchemaRef> make_struct_schema(Schema shell, const std::vector<FieldValue>& fields);

/// Of a map without a schema: null where it has no such key.
Value entry_of(const Entries& entries, const std::string& key);
void set_entry(Entries& entries, const std::string& key, Value value);

/// Puts what was made in the place of `data`, or passes its error on.
Status replace(SchemaAndValue& data, Result<SchemaAndValue> made);

}  // namespace logquake::connect
