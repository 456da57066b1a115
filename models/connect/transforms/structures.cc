#include "models/connect/transforms/structures.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"

namespace logquake::connect {

Result<const Struct*> require_struct(const SchemaAndValue& data, std::string_view purpose) {
  if (const Struct* structure = data.value.structure()) return structure;
  return data_error(
      format("Only Struct objects supported for [{}], found: {}", purpose, java_class_of(data)));
}

Result<Entries> require_map(const SchemaAndValue& data, std::string_view purpose) {
  if (const Entries* entries = data.value.entries()) return *entries;
  return data_error(format("Only Map objects supported in absence of schema for [{}], found: {}",
                           purpose, java_class_of(data)));
}

std::vector<FieldValue> fields_of(const Struct& structure) {
  std::vector<FieldValue> fields;
  fields.reserve(structure.values.size());
  for (std::size_t at = 0; at < structure.values.size(); ++at) {
    const auto& [name, schema] = structure.schema->fields[at];
    const Value& value = structure.values[at];
    fields.push_back(
        {name, {schema, value.is_null() ? schema->default_value.value_or(value) : value}});
  }
  return fields;
}

FieldValue* field_named(std::vector<FieldValue>& fields, std::string_view name) {
  const auto found = std::ranges::find(fields, name, &FieldValue::name);
  return found == fields.end() ? nullptr : &*found;
}

Schema basics_of(const Schema& schema) {
  Schema basics;
  basics.type = SchemaType::structure;
  basics.name = schema.name;
  basics.version = schema.version;
  basics.doc = schema.doc;
  basics.parameters = schema.parameters;
  return basics;
}

Result<SchemaRef> make_struct_schema(Schema shell, const std::vector<FieldValue>& fields) {
  shell.type = SchemaType::structure;
  shell.fields.clear();
  for (const auto& [name, data] : fields) {
    if (shell.index_of(name)) {
      return Error{ErrorCode::schema_builder,
                   "Cannot create field because of field name duplication " + name};
    }
    shell.fields.push_back({name, data.schema});
  }
  return std::make_shared<const Schema>(std::move(shell));
}

Result<SchemaAndValue> make_struct(Schema shell, std::vector<FieldValue> fields) {
  const auto schema = make_struct_schema(std::move(shell), fields);
  if (!schema) return schema.error();
  Struct made{*schema, {}};
  made.values.reserve(fields.size());
  for (FieldValue& field : fields) made.values.push_back(std::move(field.data.value));
  if (auto valid = made.validate(); !valid) return valid.error();
  return SchemaAndValue{*schema, std::move(made)};
}

Value entry_of(const Entries& entries, const std::string& key) {
  const auto found = std::ranges::find(entries, Value(key), &Entries::value_type::first);
  return found == entries.end() ? Value() : found->second;
}

void set_entry(Entries& entries, const std::string& key, Value value) {
  const auto found = std::ranges::find(entries, Value(key), &Entries::value_type::first);
  if (found == entries.end()) {
    entries.emplace_back(key, std::move(value));
  } else {
    found->second = std::move(value);
  }
}

Status replace(SchemaAndValue& data, Result<SchemaAndValue> made) {
  if (!made) return made.error();
  data = std::move(made).value();
  return {};
}

}  // namespace logquake::connect
