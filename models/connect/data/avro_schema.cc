#include "models/connect/data/avro_schema.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// In the order of SchemaType.
constexpr std::array<std::string_view, 12> avro_types{"int",   "int",    "int",     "long",
                                                      "float", "double", "boolean", "string",
                                                      "bytes", "array",  "map",     "record"};
constexpr std::string_view nameless = "io.confluent.connect.avro.ConnectDefault";

std::string_view avro_type_of(const Schema& schema) {
  return avro_types.at(static_cast<std::size_t>(schema.type));
}

Status check_avro_name(const std::string& name) {
  const auto is_letter = [](char c) {
    return (to_lower(c) >= 'a' && to_lower(c) <= 'z') || c == '_' ||
           static_cast<unsigned char>(c) >= 0x80;
  };
  if (name.empty() || !is_letter(name.front()))
    return data_error("Illegal initial character: " + name);
  if (std::ranges::all_of(name, [&](char c) { return is_letter(c) || is_digit(c); })) return {};
  return data_error("Illegal character in: " + name);
}

/// Of a plain type. Bytes are a text of the characters U+0000 to U+00FF.
Json avro_default_of(const Value& value) {
  if (value.boolean() != nullptr) return *value.boolean();
  if (value.integer() != nullptr) return *value.integer();
  if (value.number() != nullptr) return *value.number();
  if (value.bytes() == nullptr) return value.text() == nullptr ? Json() : Json(*value.text());
  std::string text;
  for (const std::byte each : *value.bytes()) {
    const auto byte = static_cast<unsigned>(each);
    if (byte >= 0x80) text += static_cast<char>(0xc0U | (byte >> 6U));
    text += static_cast<char>(byte >= 0x80 ? byte & 0xbfU : byte);
  }
  return text;
}

Value default_in_avro(const Json& json, SchemaType type) {
  if (json.boolean() != nullptr) return *json.boolean();
  if (json.number() != nullptr) return *json.number();
  if (json.integer() != nullptr)
    return type < SchemaType::float32 ? Value(*json.integer())
                                      : Value(static_cast<double>(*json.integer()));
  if (json.text() == nullptr) return json.array() != nullptr ? Value(List{}) : Value();
  if (type != SchemaType::bytes) return *json.text();
  Bytes bytes;
  unsigned high = 0;
  for (const char letter : *json.text()) {
    const unsigned byte = static_cast<unsigned char>(letter);
    if (byte < 0xc0)
      bytes.push_back(static_cast<std::byte>(byte < 0x80 ? byte : high | (byte & 0x3fU)));
    high = (byte & 3U) << 6U;
  }
  return bytes;
}

class AvroSchemaWriter {
 public:
  Result<Json> write(const Schema& schema) {
    auto plain = required(schema);
    if (!plain || !schema.optional) return plain;
    // A default must be of a union's first type.
    return Json(schema.default_value ? Json::Array{*plain, "null"} : Json::Array{"null", *plain});
  }

 private:
  Result<Json> required(const Schema& schema) {
    Json avro = Json::Object{{"type", avro_type_of(schema)}};
    if (schema.type == SchemaType::structure) {
      const std::string name = schema.name.empty() ? another_nameless() : schema.name;
      if (!defined_.insert(name).second) return Json(name);
      if (auto added = add_record(avro, name, schema); !added) return added.error();
    } else if (schema.value_schema != nullptr) {
      if (schema.key_schema != nullptr && schema.key_schema->type != SchemaType::string)
        return data_error("A map whose keys are no strings is not modelled in Avro");
      auto inner = write(*schema.value_schema);
      if (!inner) return inner;
      avro.set(schema.type == SchemaType::array ? "items" : "values", std::move(inner).value());
    }
    add_properties(avro, schema);
    return avro.object()->size() == 1 ? Json(avro_type_of(schema)) : avro;
  }

  std::string another_nameless() {
    return ++nameless_ == 1 ? std::string(nameless) : format("{}{}", nameless, nameless_);
  }

  Status add_record(Json& avro, const std::string& name, const Schema& schema) {
    const auto dot = name.rfind('.');
    if (auto checked = check_avro_name(name.substr(dot + 1)); !checked) return checked;
    avro.set("name", name.substr(dot + 1));
    if (dot != std::string::npos) avro.set("namespace", name.substr(0, dot));
    Json::Array fields;
    for (const auto& [field, own] : schema.fields) {
      if (auto checked = check_avro_name(field); !checked) return checked;
      auto type = write(*own);
      if (!type) return type.error();
      fields.emplace_back(Json::Object{{"name", field}, {"type", std::move(type).value()}});
      if (own->default_value || own->optional)
        fields.back().set("default", avro_default_of(own->default_value.value_or(Value())));
    }
    avro.set("fields", std::move(fields));
    return {};
  }

  static void add_properties(Json& avro, const Schema& schema) {
    if (schema.name == logical::decimal) {
      const std::string* digits = schema.parameter("connect.decimal.precision");
      avro.set(
          "scale",
          json_or_null(schema.parameter("scale") == nullptr ? "0" : *schema.parameter("scale")));
      avro.set("precision", json_or_null(digits == nullptr ? "64" : *digits));
    }
    if (schema.version) avro.set("connect.version", *schema.version);
    Json parameters;
    for (const auto& [name, value] : schema.parameters) parameters.set(name, value);
    if (!parameters.is_null()) avro.set("connect.parameters", std::move(parameters));
    if (schema.default_value) avro.set("connect.default", avro_default_of(*schema.default_value));
    if (!schema.name.empty()) avro.set("connect.name", schema.name);
    if (schema.type < SchemaType::int32) avro.set("connect.type", json_name_of(schema.type));
    for (const auto& [name, type] :
         {std::pair(logical::decimal, "decimal"), std::pair(logical::date, "date"),
          std::pair(logical::time, "time-millis"),
          std::pair(logical::timestamp, "timestamp-millis")}) {
      if (schema.name == name) avro.set("logicalType", type);
    }
  }

  std::set<std::string> defined_;
  int nameless_ = 0;
};

class AvroSchemaReader {
 public:
  Result<Schema> read(const Json& avro) {
    if (const auto* branches = avro.array()) {
      const auto null = std::ranges::find(*branches, Json("null"));
      if (branches->size() != 2 || null == branches->end())
        return data_error("Unions other than of null and one type are not modelled");
      auto schema = read(null == branches->begin() ? branches->back() : branches->front());
      if (schema) schema->optional = true;
      return schema;
    }
    const std::string type = avro.text() != nullptr ? *avro.text() : text_member(avro, "type");
    if (const auto known = records_.find(type); known != records_.end()) return known->second;
    const auto* place =
        std::find(avro_types.begin() + 2, avro_types.end(), type == "enum" ? "string" : type);
    if (place == avro_types.end()) return data_error("Undefined name: " + to_json_text(avro));
    Schema schema{.type = static_cast<SchemaType>(place - avro_types.begin())};
    read_properties(avro, schema);
    if (schema.type == SchemaType::structure) return read_record(avro, std::move(schema));
    if (schema.type < SchemaType::array) return schema;
    auto inner = read(member_at(avro, schema.type == SchemaType::array ? "items" : "values"));
    if (!inner) return inner;
    schema.value_schema = std::make_shared<const Schema>(std::move(inner).value());
    if (schema.type == SchemaType::map) schema.key_schema = make_schema(SchemaType::string);
    return schema;
  }

 private:
  static Json member_at(const Json& avro, std::string_view name) {
    return avro.find(name) == nullptr ? Json() : *avro.find(name);
  }

  static void read_properties(const Json& avro, Schema& schema) {
    schema.name = text_member(avro, "connect.name");
    if (text_member(avro, "connect.type") == "int8") schema.type = SchemaType::int8;
    if (text_member(avro, "connect.type") == "int16") schema.type = SchemaType::int16;
    if (const Json version = member_at(avro, "connect.version"); version.integer() != nullptr)
      schema.version = static_cast<int>(*version.integer());
    if (const Json parameters = member_at(avro, "connect.parameters");
        parameters.object() != nullptr) {
      for (const auto& member : *parameters.object())
        schema.parameters.emplace_back(member.name, text_member(parameters, member.name));
    }
  }

  Result<Schema> read_record(const Json& avro, Schema schema) {
    const Json fields = member_at(avro, "fields");
    if (fields.array() == nullptr) return data_error("Record has no fields: " + to_json_text(avro));
    for (const Json& field : *fields.array()) {
      auto own = read(member_at(field, "type"));
      if (!own) return own;
      if (Value usual = default_in_avro(member_at(field, "default"), own->type); !usual.is_null())
        own->default_value = std::move(usual);
      schema.fields.push_back(
          {text_member(field, "name"), std::make_shared<const Schema>(std::move(own).value())});
    }
    const std::string name = text_member(avro, "name");
    const std::string space = text_member(avro, "namespace");
    const std::string whole = space.empty() ? name : space + "." + name;
    if (!whole.starts_with(nameless)) schema.name = whole;
    return records_[name] = records_[whole] = std::move(schema);
  }

  std::map<std::string, Schema> records_;
};

}  // namespace

Result<Json> avro_schema_of(const Schema& schema) { return AvroSchemaWriter().write(schema); }

Result<SchemaRef> schema_of_avro(const Json& avro) {
  auto schema = AvroSchemaReader().read(avro);
  if (!schema) return schema.error();
  return std::make_shared<const Schema>(std::move(schema).value());
}

std::optional<std::string> avro_incompatibility(const Schema& reader, const Schema& writer) {
  const auto is_text = [](SchemaType type) {
    return type == SchemaType::string || type == SchemaType::bytes;
  };
  const bool widens = writer.type <= reader.type && reader.type <= SchemaType::float64;
  if (writer.optional && !reader.optional) return "MISSING_UNION_BRANCH, of null";
  if (avro_type_of(reader) != avro_type_of(writer) && !widens &&
      !(is_text(reader.type) && is_text(writer.type)))
    return format("TYPE_MISMATCH, {} cannot read {}", avro_type_of(reader), avro_type_of(writer));
  if (reader.value_schema != nullptr)
    return avro_incompatibility(*reader.value_schema, *writer.value_schema);
  const auto simple = [](const std::string& name) { return name.substr(name.rfind('.') + 1); };
  if (reader.type == SchemaType::structure && simple(reader.name) != simple(writer.name))
    return format("NAME_MISMATCH, expected: {}", writer.name);
  for (const auto& [name, own] : reader.fields) {
    const auto place = writer.index_of(name);
    if (!place && !own->optional && !own->default_value)
      return format("READER_FIELD_MISSING_DEFAULT_VALUE, of the field '{}'", name);
    if (!place) continue;
    if (auto why = avro_incompatibility(*own, *writer.fields[*place].schema)) return why;
  }
  return std::nullopt;
}

}  // namespace logquake::connect
