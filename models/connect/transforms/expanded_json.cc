#include "models/connect/transforms/expanded_json.h"

#include <memory>
#include <utility>

#include "models/connect/data/json.h"

namespace logquake::connect {
namespace {

SchemaRef guessed_schema(const Json& json, const std::string& name);

void add_guessed_fields(Schema& schema, const Json::Object& members) {
  for (const auto& [field, value] : members) {
    if (schema.index_of(field)) continue;
    if (auto own = guessed_schema(value, schema.name + "." + field))
      schema.fields.push_back({field, std::move(own)});
  }
}

/// Objects in a list have all fields that any of them has.
SchemaRef guessed_items(const Json::Array& items, const std::string& name) {
  Schema merged{.type = SchemaType::structure, .name = name};
  for (const Json& item : items) {
    if (item.object() != nullptr) {
      add_guessed_fields(merged, *item.object());
    } else if (!item.is_null()) {
      return guessed_schema(item, name);
    }
  }
  return merged.fields.empty() ? nullptr : std::make_shared<const Schema>(std::move(merged));
}

/// Null where the value says nothing of its type.
SchemaRef guessed_schema(const Json& json, const std::string& name) {
  Schema schema{.type = SchemaType::string, .optional = true};
  if (json.is_null()) return nullptr;
  if (json.boolean() != nullptr) schema.type = SchemaType::boolean;
  if (json.number() != nullptr) schema.type = SchemaType::float64;
  if (const auto* number = json.integer())
    schema.type = std::in_range<std::int32_t>(*number) ? SchemaType::int32 : SchemaType::int64;
  if (const auto* items = json.array()) {
    schema.type = SchemaType::array;
    schema.value_schema = guessed_items(*items, name);
    if (schema.value_schema == nullptr) return nullptr;
  }
  if (const auto* members = json.object()) {
    schema.type = SchemaType::structure;
    schema.name = name;
    add_guessed_fields(schema, *members);
  }
  return std::make_shared<const Schema>(std::move(schema));
}

std::optional<Value> expanded_value(const Json* json, const SchemaRef& schema) {
  if (json == nullptr || json->is_null()) return Value();
  const SchemaType type = schema->type;
  List parts;
  const auto add = [&parts](const Json* part, const SchemaRef& own) {
    const auto value = expanded_value(part, own);
    parts.push_back(value.value_or(Value()));
    return value.has_value();
  };
  if (type == SchemaType::structure && json->object() != nullptr) {
    for (const Field& field : schema->fields) {
      if (!add(json->find(field.name), field.schema)) return std::nullopt;
    }
    return Value(Struct{schema, std::move(parts)});
  }
  if (type == SchemaType::array && json->array() != nullptr) {
    for (const Json& item : *json->array()) {
      if (!add(&item, schema->value_schema)) return std::nullopt;
    }
    return Value(std::move(parts));
  }
  if (type == SchemaType::boolean && json->boolean() != nullptr) return Value(*json->boolean());
  if (type == SchemaType::string && json->text() != nullptr) return Value(*json->text());
  if (type == SchemaType::float64 && json->number() != nullptr) return Value(*json->number());
  if (json->integer() == nullptr || type > SchemaType::float64) return std::nullopt;
  return type == SchemaType::float64 ? Value(static_cast<double>(*json->integer()))
                                     : Value(*json->integer());
}

}  // namespace

std::optional<SchemaAndValue> expanded_json(std::string_view text, const std::string& name) {
  const auto json = parse_json(text);
  if (!json || json->object() == nullptr) return std::nullopt;
  const SchemaRef schema = guessed_schema(*json, name);
  auto value = expanded_value(&*json, schema);
  return value ? std::optional(SchemaAndValue{schema, std::move(*value)}) : std::nullopt;
}

}  // namespace logquake::connect
