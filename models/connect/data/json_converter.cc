#include "models/connect/data/json_converter.h"

#include "models/connect/data/civil_time.h"
#include "models/connect/data/json_payload.h"
#include "models/connect/data/json_schema.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// Whether a value may be written under its schema; the deepest offender is named.
Status check_value(const Schema* schema, const Value& value) {
  if (value.is_null()) {
    if (schema == nullptr || schema->optional || schema->default_value) return {};
    return data_error(
        "Conversion error: null value for field that is required and has no default value");
  }
  if (schema == nullptr) return {};
  if (const auto* structure = value.structure()) {
    if (schema->type != SchemaType::structure ||
        !same_schema(structure->schema, SchemaRef(SchemaRef(), schema))) {
      return data_error("Mismatching schema.");
    }
    for (std::size_t i = 0; i < structure->values.size(); ++i) {
      if (auto status = check_value(schema->fields[i].schema.get(), structure->values[i]);
          !status.ok())
        return status;
    }
    return {};
  }
  const bool fits = [&] {
    switch (schema->type) {
      case SchemaType::int8:
      case SchemaType::int16:
      case SchemaType::int32:
      case SchemaType::int64:
        return value.integer() != nullptr;
      case SchemaType::float32:
      case SchemaType::float64:
        return value.number() != nullptr;
      case SchemaType::boolean:
        return value.boolean() != nullptr;
      case SchemaType::string:
        return value.text() != nullptr;
      case SchemaType::bytes:
        return value.bytes() != nullptr;
      case SchemaType::array:
        return value.list() != nullptr;
      case SchemaType::map:
        return value.entries() != nullptr;
      case SchemaType::structure:
        return false;
    }
    return false;
  }();
  if (!fits)
    return data_error(format("Invalid type for {}: {}", name_of(schema->type), value.java_class()));
  const std::int64_t* time = schema->name == logical::time ? value.integer() : nullptr;
  if (time != nullptr && (*time < 0 || *time > day_milliseconds))  // C-JSO-64
    return data_error(
        "Kafka Connect Time type should not have any date fields set to non-zero values.");
  return {};
}

/// `{"schema":…,"payload":`, where a right envelope is written so; else empty.
std::string_view beginning_of(std::string_view envelope) {
  constexpr std::string_view payload = R"(,"payload":)";
  const auto at = envelope.find(payload);
  if (!envelope.starts_with(R"({"schema":)") || at == std::string_view::npos) return {};
  const auto beginning = envelope.substr(0, at + payload.size());
  // The schema may have a member of that name, and then more of it follows.
  return parse_json(std::string(beginning) + "null}").ok() ? beginning : std::string_view();
}

/// The payload of an envelope that begins with `beginning`; nothing where it takes a closer look.
std::optional<Json> payload_behind(std::string_view beginning, std::string_view envelope) {
  if (beginning.empty() || envelope.size() > max_json_bytes) return std::nullopt;
  if (!envelope.starts_with(beginning) || !envelope.ends_with('}')) return std::nullopt;
  envelope.remove_prefix(beginning.size());
  envelope.remove_suffix(1);
  if (envelope.starts_with('\xEF')) return std::nullopt;  // a byte-order mark begins documents only
  auto payload = parse_nested_json(envelope, 1);
  return payload.ok() ? std::optional(std::move(payload).value()) : std::nullopt;
}

constexpr std::size_t most_known_schemas = 8;

}  // namespace

Result<std::optional<std::string>> JsonConverter::from_connect(const SchemaRef& schema,
                                                               const Value& value) {
  if (schema == nullptr && value.is_null()) return std::optional<std::string>();
  if (auto status = check_value(schema.get(), value); !status.ok()) return status.error();
  std::string out;
  if (settings_.schemas_enable) {
    const auto text =
        schema == nullptr ? std::string_view("null") : std::string_view(text_of_schema(schema));
    out.reserve(text.size() * 5 / 4);  // a payload is mostly far shorter than its schema
    out += R"({"schema":)";
    out += text;
    out += R"(,"payload":)";
  }
  append_payload(out, schema.get(), value, settings_.decimal_numeric,
                 settings_.replace_null_with_default);
  if (settings_.schemas_enable) out += '}';
  return std::optional<std::string>(std::move(out));
}

Result<SchemaAndValue> JsonConverter::to_connect(std::optional<std::string_view> bytes) {
  if (!bytes) return SchemaAndValue{};
  for (const auto& known : read_) {
    if (const auto payload = payload_behind(known.text, *bytes))
      return with_schema(known.schema, *payload);
  }
  auto parsed = parse_json(*bytes);
  if (!parsed.ok()) {
    return data_error(
        "Converting byte[] to Kafka Connect data failed due to serialization error: " +
        to_string(parsed.error()));
  }
  const Json& json = parsed.value();
  if (!settings_.schemas_enable)
    return SchemaAndValue{nullptr, read_payload(nullptr, &json, false).value()};
  const Json* schema_json = json.find("schema");
  const Json* payload = json.find("payload");
  if (schema_json == nullptr || payload == nullptr || json.object()->size() != 2) {
    return data_error(
        "JsonConverter with schemas.enable requires \"schema\" and \"payload\" fields and may not "
        "contain "
        "additional fields. If you are trying to deserialize plain JSON data, set "
        "schemas.enable=false in your "
        "converter configuration.");
  }
  const auto schema = schema_of_json(*schema_json);
  if (!schema.ok()) return schema.error();
  if (read_.size() == most_known_schemas) read_.pop_back();
  read_.insert(read_.begin(), {*schema, std::string(beginning_of(*bytes))});
  return with_schema(*schema, *payload);
}

Result<SchemaAndValue> JsonConverter::with_schema(const SchemaRef& schema,
                                                  const Json& payload) const {
  auto value = read_payload(schema, &payload, settings_.replace_null_with_default);
  if (!value.ok()) return value.error();
  return SchemaAndValue{schema, std::move(value).value()};
}

const std::string& JsonConverter::text_of_schema(const SchemaRef& schema) {
  for (const auto& known : written_) {
    if (known.schema == schema) return known.text;
  }
  if (written_.size() == most_known_schemas) written_.pop_back();
  return written_.insert(written_.begin(), {schema, schema_text(*schema)})->text;
}

}  // namespace logquake::connect
