#include "models/connect/data/avro_schema.h"

#include <algorithm>
#include <array>
#include <limits>
#include <set>
#include <utility>

#include "models/connect/data/avro_compatibility.h"
#include "models/connect/data/limits.h"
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

/// Null where the default does not fit the type: Confluent's converter ignores it then.
Value default_in_avro(const Json& json, SchemaType type) {
  if (type == SchemaType::boolean && json.boolean() != nullptr) return *json.boolean();
  if (type < SchemaType::float32)
    return json.integer() != nullptr ? Value(*json.integer()) : Value();
  if (type <= SchemaType::float64 && json.number() != nullptr) return *json.number();
  if (type <= SchemaType::float64 && json.integer() != nullptr)
    return static_cast<double>(*json.integer());
  if (type == SchemaType::array && json.array() != nullptr) return List{};
  if (json.text() == nullptr || (type != SchemaType::string && type != SchemaType::bytes))
    return {};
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

/// Connect's schemas are trees, so a named type is expanded wherever it is used.
class AvroSchemaReader {
 public:
  explicit AvroSchemaReader(bool has_full_names) : has_full_names_(has_full_names) {}

  Result<std::shared_ptr<Schema>> read(const AvroType& avro, int depth) {
    if (++count_ > most_avro_types || depth > most_avro_depth) {
      return data_error(
          format("A schema that is recursive, or expands to more than {} types or {} levels, is "
                 "not modelled",
                 most_avro_types, most_avro_depth));
    }
    if (avro.kind == Kind::null)
      return data_error("Standalone null schemas are not supported by this converter");
    if (avro.kind == Kind::choice) return read_union(avro, depth);
    auto schema = shell_of(avro);
    count_ += schema->parameters.size();
    for (const AvroField& field : avro.fields) {
      auto own = read(*field.type, depth + 1);
      if (!own) return own;
      // A union's default would replace its explicit nulls, so only connect.default counts there.
      if (field.type->kind != Kind::choice) set_default(**own, field.default_value);
      schema->fields.push_back({field.name, *own});
    }
    if (avro.members.empty()) return schema;
    auto inner = read(*avro.members.front(), depth + 1);
    if (!inner) return inner;
    schema->value_schema = *inner;
    if (avro.kind == Kind::map) schema->key_schema = make_schema(SchemaType::string);
    return schema;
  }

 private:
  using Kind = AvroType::Kind;

  Result<std::shared_ptr<Schema>> read_union(const AvroType& avro, int depth) {
    auto schema = std::make_shared<Schema>();
    schema->type = SchemaType::structure;
    schema->name = "io.confluent.connect.avro.Union";
    std::set<std::string> names;
    for (const AvroType* branch : avro.members) {
      if (branch->kind == Kind::null) {
        schema->optional = true;
        continue;
      }
      auto own = read(*branch, depth + 1);
      if (!own) return own;
      (*own)->optional = true;
      if (is_nullable_type(avro)) return own;
      std::string name = has_full_names_ ? branch->name : branch->short_name();
      if (name.empty()) name = branch->kind_name();
      if (!names.insert(name).second)
        return data_error("Multiple union schemas map to the Connect union field name");
      schema->fields.push_back({std::move(name), *own});
    }
    return schema;
  }

  static void set_default(Schema& schema, const Json* json) {
    if (json == nullptr) return;
    if (Value usual = default_in_avro(*json, schema.type); !usual.is_null())
      schema.default_value = std::move(usual);
  }

  static int number_at(const Json& json, std::string_view name, int otherwise) {
    const Json* member = json.find(name);
    if (member == nullptr || member->integer() == nullptr) return otherwise;
    return static_cast<int>(
        std::clamp<std::int64_t>(*member->integer(), -1, std::numeric_limits<int>::max()));
  }

  /// Connect has four logical types; the others keep their underlying type.
  static SchemaRef base_of(const AvroType& avro) {
    const std::string meaning = text_member(*avro.json, "logicalType");
    const std::string width = text_member(*avro.json, "connect.type");
    if (avro.kind == Kind::bytes || avro.kind == Kind::fixed) {
      if (meaning != "decimal") return make_schema(SchemaType::bytes);
      return decimal_schema(number_at(*avro.json, "scale", 0), false,
                            number_at(*avro.json, "precision", -1));
    }
    if (avro.kind == Kind::int32) {
      if (meaning == "date") return date_schema(false);
      if (meaning == "time-millis") return time_schema(false);
      return make_schema(width == "int8"    ? SchemaType::int8
                         : width == "int16" ? SchemaType::int16
                                            : SchemaType::int32);
    }
    if (avro.kind == Kind::int64 && meaning == "timestamp-millis") return timestamp_schema(false);
    if (avro.kind == Kind::enumeration) return make_schema(SchemaType::string);
    return make_schema(static_cast<SchemaType>(std::ranges::find(avro_types, avro.kind_name()) -
                                               avro_types.begin()));
  }

  /// All but the fields and items.
  static std::shared_ptr<Schema> shell_of(const AvroType& avro) {
    const Json& json = *avro.json;
    auto schema = std::make_shared<Schema>(*base_of(avro));
    if (schema->name.empty()) schema->name = text_member(json, "connect.name");
    if (schema->name.empty() && !avro.name.starts_with(nameless)) schema->name = avro.name;
    if (const int version = number_at(json, "connect.version", -1); version >= 0)
      schema->version = version;
    if (const Json* given = json.find("connect.parameters");
        given != nullptr && given->object() != nullptr) {
      if (given->find("scale") != nullptr) schema->parameters.clear();
      for (const auto& [name, value] : *given->object())
        schema->parameters.emplace_back(name, value.text() == nullptr ? "" : *value.text());
    }
    set_default(*schema, json.find("connect.default"));
    return schema;
  }

  const bool has_full_names_;
  std::size_t count_ = 0;
};

}  // namespace

Result<Json> avro_schema_of(const Schema& schema) { return AvroSchemaWriter().write(schema); }

bool is_nullable_type(const AvroType& choice) {
  return choice.members.size() == 2 &&
         std::ranges::count(choice.members, AvroType::Kind::null, &AvroType::kind) == 1;
}

Result<SchemaRef> connect_schema_of(const AvroType& avro, bool has_full_names) {
  const auto schema = AvroSchemaReader(has_full_names).read(avro, 0);
  if (!schema) return schema.error();
  return SchemaRef(*schema);
}

Result<SchemaRef> schema_of_avro(const Json& avro) {
  const auto parsed = parse_avro_schema(avro);
  if (!parsed) return parsed.error();
  return connect_schema_of(**parsed, false);
}

std::optional<std::string> avro_incompatibility(const Schema& reader, const Schema& writer) {
  std::vector<AvroSchema> both;
  for (const Schema* schema : {&reader, &writer}) {
    const auto json = avro_schema_of(*schema);
    const auto parsed = json ? parse_avro_schema(*json) : json.error();
    if (!parsed) return parsed.error().message;
    both.push_back(*parsed);
  }
  const auto why = find_incompatibility(*both.front(), *both.back());
  return why ? *why : why.error().message;
}

}  // namespace logquake::connect
