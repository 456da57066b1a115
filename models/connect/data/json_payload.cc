#include "models/connect/data/json_payload.h"

#include "models/connect/data/decimal.h"
#include "models/connect/data/limits.h"
#include "sim/base/base64.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

void append_fields(std::string& out, const Struct& structure, bool decimal_numeric,
                   bool fills_nulls) {
  out += '{';
  for (std::size_t i = 0; i < structure.values.size(); ++i) {
    const Field& field = structure.schema->fields[i];
    if (i > 0) out += ',';
    append_json_string(out, field.name);
    out += ':';
    append_payload(out, field.schema.get(), structure.values[i], decimal_numeric, fills_nulls);
  }
  out += '}';
}

/// C-CNV-5: an object where every key is text, else a list of pairs.
void append_entries(std::string& out, const Schema* schema, const Entries& entries,
                    bool decimal_numeric, bool fills_nulls) {
  bool as_object = schema == nullptr || schema->key_schema->type == SchemaType::string;
  for (const auto& [key, element] : entries) as_object = as_object && key.text() != nullptr;
  const Schema* key_schema = schema == nullptr ? nullptr : schema->key_schema.get();
  const Schema* value_schema = schema == nullptr ? nullptr : schema->value_schema.get();
  out += as_object ? '{' : '[';
  bool first = true;
  for (const auto& [key, element] : entries) {
    if (!first) out += ',';
    first = false;
    if (!as_object) out += '[';
    append_payload(out, key_schema, key, decimal_numeric, fills_nulls);
    out += as_object ? ':' : ',';
    append_payload(out, value_schema, element, decimal_numeric, fills_nulls);
    if (!as_object) out += ']';
  }
  out += as_object ? '}' : ']';
}

Value schemaless(const Json& json) {
  if (const auto* flag = json.boolean()) return *flag;
  if (const auto* integer = json.integer()) return *integer;
  if (const auto* number = json.number()) return *number;
  if (const auto* text = json.text()) return *text;
  if (const auto* array = json.array()) {
    List list;
    for (const Json& element : *array) list.push_back(schemaless(element));
    return list;
  }
  if (const auto* object = json.object()) {
    Entries entries;
    for (const JsonMember& member : *object)
      entries.emplace_back(member.name, schemaless(member.value));
    return entries;
  }
  return {};
}

/// Jackson's intValue(): numbers are cut, anything else is zero.
std::int64_t integer_of(const Json& json) {
  if (const auto* integer = json.integer()) return *integer;
  if (const auto* number = json.number()) return static_cast<std::int64_t>(*number);
  return 0;
}

std::int64_t narrowed(SchemaType type, std::int64_t value) {
  switch (type) {
    case SchemaType::int8:
      return static_cast<std::int8_t>(value);
    case SchemaType::int16:
      return static_cast<std::int16_t>(value);
    case SchemaType::int32:
      return static_cast<std::int32_t>(value);
    default:
      return value;
  }
}

class Reader {
 public:
  explicit Reader(bool replace_null_with_default)
      : replace_null_with_default_(replace_null_with_default) {}

  /// C-CNV-7 for nulls. `json` is null for a missing member.
  Result<Value> read(const SchemaRef& schema, const Json* json) {
    if (schema == nullptr) return json == nullptr ? Value() : schemaless(*json);
    if (json == nullptr || json->is_null()) {
      if (schema->default_value && replace_null_with_default_) return *schema->default_value;
      if (schema->optional) return Value();
      return data_error(format("Invalid null value for required {} field", name_of(schema->type)));
    }
    if (schema->name == logical::decimal) return read_decimal(*schema, *json);
    if (is_logical_integer(*schema) && json->integer() == nullptr) {
      const auto base = schema->name.substr(schema->name.rfind('.') + 1);
      return data_error(
          format("Invalid type for {}, underlying representation should be {} but was {}", base,
                 base == "Timestamp" ? "int64" : "int32", json->kind()));
    }
    switch (schema->type) {
      case SchemaType::int8:
      case SchemaType::int16:
      case SchemaType::int32:
      case SchemaType::int64:
        return Value(narrowed(schema->type, integer_of(*json)));
      case SchemaType::float32:
      case SchemaType::float64:
        if (const auto* number = json->number()) return Value(*number);
        return Value(static_cast<double>(integer_of(*json)));
      case SchemaType::boolean:
        return Value(json->boolean() != nullptr && *json->boolean());
      case SchemaType::string:
        if (const auto* text = json->text()) return Value(*text);
        return json->object() || json->array() ? Value() : Value(to_json_text(*json));
      case SchemaType::bytes:
        return read_bytes(*json);
      case SchemaType::array:
        return read_list(schema, *json);
      case SchemaType::map:
        return read_map(schema, *json);
      case SchemaType::structure:
        return read_struct(schema, *json);
    }
    return data_error("Unknown schema type");
  }

 private:
  static bool is_logical_integer(const Schema& schema) {
    return schema.name == logical::timestamp || schema.name == logical::date ||
           schema.name == logical::time;
  }

  static Result<Value> read_bytes(const Json& json) {
    const auto* text = json.text();
    auto bytes = text == nullptr ? std::nullopt : from_base64(*text);
    if (!bytes) return data_error("Invalid bytes field");
    return Value(std::move(*bytes));
  }

  static Result<Value> read_decimal(const Schema& schema, const Json& json) {
    if (json.text() != nullptr) {
      auto bytes = from_base64(*json.text());
      if (!bytes) return data_error("Invalid bytes for Decimal field");
      if (std::ssize(*bytes) > most_decimal_digits)
        return data_error(
            format("A Decimal of more than {} bytes is not modelled", most_decimal_digits));
      return Value(std::move(*bytes));
    }
    const auto scale = decimal_scale(schema);
    if (!scale.ok()) return scale.error();
    const std::string digits =
        json.integer() != nullptr ? to_json_text(json) : std::string(json.spelling());
    auto bytes = decimal_bytes(digits, scale.value());
    if (!bytes) {
      return data_error(
          "Invalid type for Decimal, underlying representation should be numeric or bytes but "
          "was " +
          std::string(json.kind()));
    }
    return Value(std::move(*bytes));
  }

  Result<Value> read_list(const SchemaRef& schema, const Json& json) {
    if (json.array() == nullptr) {
      return data_error(
          format("Arrays should be encoded as JSON arrays, but found {}", json.kind()));
    }
    List list;
    for (const Json& element : *json.array()) {
      auto value = read(schema->value_schema, &element);
      if (!value.ok()) return value;
      list.push_back(std::move(value).value());
    }
    return Value(std::move(list));
  }

  Result<Value> read_map(const SchemaRef& schema, const Json& json) {
    Entries entries;
    if (schema->key_schema != nullptr && schema->key_schema->type == SchemaType::string) {
      if (json.object() == nullptr) {
        return data_error(
            format("Maps with string fields should be encoded as JSON objects, but found {}",
                   json.kind()));
      }
      for (const JsonMember& member : *json.object()) {
        auto value = read(schema->value_schema, &member.value);
        if (!value.ok()) return value;
        entries.emplace_back(member.name, std::move(value).value());
      }
      return Value(std::move(entries));
    }
    if (json.array() == nullptr) {
      return data_error(format(
          "Maps with non-string fields should be encoded as JSON arrays of tuples, but found {}",
          json.kind()));
    }
    for (const Json& pair : *json.array()) {
      if (pair.array() == nullptr || pair.array()->size() != 2) {
        return data_error(format("Found invalid map entry, expected length 2 but found :{}",
                                 pair.array() == nullptr ? 0 : pair.array()->size()));
      }
      auto key = read(schema->key_schema, &(*pair.array())[0]);
      if (!key.ok()) return key;
      auto value = read(schema->value_schema, &(*pair.array())[1]);
      if (!value.ok()) return value;
      entries.emplace_back(std::move(key).value(), std::move(value).value());
    }
    return Value(std::move(entries));
  }

  Result<Value> read_struct(const SchemaRef& schema, const Json& json) {
    if (json.object() == nullptr) {
      return data_error(
          format("Structs should be encoded as JSON objects, but found {}", json.kind()));
    }
    Struct structure{schema, {}};
    structure.values.reserve(schema->fields.size());
    for (const Field& field : schema->fields) {
      auto value = read(field.schema, json.find(field.name));
      if (!value.ok()) return value;
      structure.values.push_back(std::move(value).value());
    }
    return Value(std::move(structure));
  }

  bool replace_null_with_default_;
};

}  // namespace

void append_payload(std::string& out, const Schema* schema, const Value& value,
                    bool decimal_numeric, bool fills_nulls) {
  if (value.is_null()) {
    // A null becomes the schema's default where it has one (the real converter's convertToJson).
    if (schema != nullptr && (fills_nulls || !schema->optional) && schema->default_value &&
        !schema->default_value->is_null()) {
      append_payload(out, schema, *schema->default_value, decimal_numeric, fills_nulls);
    } else {
      out += "null";
    }
  } else if (const auto* flag = value.boolean()) {
    out += *flag ? "true" : "false";
  } else if (const auto* integer = value.integer()) {
    out += std::to_string(*integer);
  } else if (const auto* number = value.number()) {
    out += double_text(*number);
  } else if (const auto* text = value.text()) {
    append_json_string(out, *text);
  } else if (const auto* bytes = value.bytes()) {
    const auto scale = decimal_numeric && schema != nullptr && schema->name == logical::decimal
                           ? decimal_scale(*schema)
                           : Result<int>(ErrorCode::data);
    if (scale.ok()) {
      out += java_decimal_text(*bytes, scale.value());
    } else {
      out += '"' + to_base64(*bytes) + '"';
    }
  } else if (const auto* structure = value.structure()) {
    append_fields(out, *structure, decimal_numeric, fills_nulls);
  } else if (const auto* list = value.list()) {
    out += '[';
    for (std::size_t i = 0; i < list->size(); ++i) {
      if (i > 0) out += ',';
      append_payload(out, schema == nullptr ? nullptr : schema->value_schema.get(), (*list)[i],
                     decimal_numeric, fills_nulls);
    }
    out += ']';
  } else {
    append_entries(out, schema, *value.entries(), decimal_numeric, fills_nulls);
  }
}

Result<Value> read_payload(const SchemaRef& schema, const Json* json,
                           bool replace_null_with_default) {
  return Reader(replace_null_with_default).read(schema, json);
}

}  // namespace logquake::connect
