#include "models/connect/data/converter.h"

#include <array>

#include "models/connect/data/number_converter.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

SchemaRef optional_string() { return make_schema(SchemaType::string, true); }

/// Source: Apache Kafka 3.7.0, JsonConverterConfig.
ConfigDefinition json_converter_definition() {
  const auto is_format = [](const std::string& text) -> std::optional<std::string> {
    if (lower_case(text) == "numeric" || lower_case(text) == "base64") return std::nullopt;
    return "String must be one of (case insensitive): NUMERIC, BASE64";
  };
  return ConfigDefinition(
      {key("schemas.enable", ConfigType::boolean, "true"),
       key("schemas.cache.size", ConfigType::int32, "1000"),
       key("decimal.format", ConfigType::string, "BASE64").valid(is_format, "NUMERIC or BASE64"),
       key("replace.null.with.default", ConfigType::boolean, "true")});
}

struct KnownConverter {
  std::string_view package;
  std::string_view name;
  SchemaType type;  // of those that convert single numbers
};
constexpr std::string_view converters_package = "org.apache.kafka.connect.converters.";
/// In the order of Converter::Kind.
constexpr auto known_converters =
    std::to_array<KnownConverter>({{"org.apache.kafka.connect.json.", "JsonConverter", {}},
                                   {"org.apache.kafka.connect.storage.", "StringConverter", {}},
                                   {converters_package, "ByteArrayConverter", {}},
                                   {converters_package, "ShortConverter", SchemaType::int16},
                                   {converters_package, "IntegerConverter", SchemaType::int32},
                                   {converters_package, "LongConverter", SchemaType::int64},
                                   {converters_package, "FloatConverter", SchemaType::float32},
                                   {converters_package, "DoubleConverter", SchemaType::float64},
                                   {converters_package, "BooleanConverter", SchemaType::boolean},
                                   {"io.confluent.connect.avro.", "AvroConverter", {}}});

const KnownConverter& known_converter(Converter::Kind kind) {
  return known_converters.at(static_cast<std::size_t>(kind));
}

/// By the class's whole name, its simple one, or that without "Converter".
std::optional<Converter::Kind> kind_of(std::string_view class_name) {
  constexpr std::string_view suffix = "Converter";
  for (const KnownConverter& each : known_converters) {
    const auto short_name = each.name.substr(0, each.name.size() - suffix.size());
    const bool is_whole =
        class_name.starts_with(each.package) && class_name.substr(each.package.size()) == each.name;
    if (is_whole || class_name == each.name || class_name == short_name)
      return static_cast<Converter::Kind>(&each - known_converters.data());
  }
  return std::nullopt;
}

}  // namespace

std::vector<std::string> converter_settings(std::string_view class_name) {
  const auto kind = kind_of(class_name);
  if (!kind) return {};
  std::vector<std::string> names = {"converter.type"};
  if (*kind == Converter::Kind::string) names.emplace_back("converter.encoding");
  if (*kind == Converter::Kind::avro) names.emplace_back("schema.registry.url");
  if (*kind == Converter::Kind::json) {
    const ConfigDefinition definition = json_converter_definition();
    for (const ConfigKey& defined : definition.keys()) names.push_back(defined.name);
  }
  return names;
}

Result<Converter> Converter::from_properties(const Properties& properties, std::string_view which,
                                             const RegistryAccess& registry) {
  const std::string name = setting_in(properties, std::string(which));
  const auto kind = kind_of(name);
  if (!kind) {
    return Error{ErrorCode::config,
                 format("Invalid value {} for configuration {}: Class {} could not be found.", name,
                        which, name)};
  }
  if (*kind == Kind::avro) {
    if (setting_in(properties, format("{}.schema.registry.url", which)).empty()) {
      return Error{
          ErrorCode::config,
          "Missing required configuration \"schema.registry.url\" which has no default value."};
    }
    Converter converter(Kind::avro);
    converter.avro_.emplace(std::string(which.substr(0, which.find('.'))), registry);
    return converter;
  }
  if (*kind != Kind::json) return Converter(*kind);
  const std::string prefix = std::string(which) + ".";
  Properties own;
  for (const auto& [key, value] : properties) {
    if (key.starts_with(prefix)) own.emplace(key.substr(prefix.size()), value);
  }
  const auto parsed = json_converter_definition().parse(own);
  if (!parsed.ok()) return parsed.error();
  JsonConverter::Settings settings;
  settings.schemas_enable = parsed->flag("schemas.enable");
  settings.replace_null_with_default = parsed->flag("replace.null.with.default");
  settings.decimal_numeric = lower_case(parsed->text("decimal.format")) == "numeric";
  return Converter(settings);
}

std::string Converter::class_name() const {
  return format("{}{}", known_converter(kind_).package, known_converter(kind_).name);
}

Result<std::optional<Bytes>> Converter::from_connect(const SchemaRef& schema, const Value& value,
                                                     const std::string& topic) {
  if (avro_) return avro_->from_connect(topic, {schema, value});
  switch (kind_) {
    case Kind::json: {
      auto text = json_.from_connect(schema, value);
      if (!text.ok()) return text.error();
      if (!text.value()) return std::optional<Bytes>();
      return std::optional<Bytes>(to_bytes(*text.value()));
    }
    case Kind::string:
      if (value.is_null()) return std::optional<Bytes>();
      return std::optional<Bytes>(to_bytes(to_text(schema, value)));
    case Kind::byte_array:
      if (schema != nullptr && schema->type != SchemaType::bytes) {
        return Error{ErrorCode::data, format("Invalid schema type for ByteArrayConverter: {}",
                                             name_of(schema->type))};
      }
      if (value.is_null()) return std::optional<Bytes>();
      if (value.bytes() == nullptr) {
        return Error{ErrorCode::data,
                     format("ByteArrayConverter is not compatible with objects of type class {}",
                            value.java_class())};
      }
      return std::optional<Bytes>(*value.bytes());
    default:
      return number_bytes(known_converter(kind_).type, {schema, value});
  }
}

Result<SchemaAndValue> Converter::to_connect(const std::optional<Bytes>& bytes,
                                             const std::string& topic) {
  if (avro_) return avro_->to_connect(topic, bytes);
  switch (kind_) {
    case Kind::json:
      return bytes ? json_.to_connect(text_of(*bytes)) : json_.to_connect(std::nullopt);
    case Kind::string:
      return SchemaAndValue{optional_string(),
                            bytes ? Value(std::string(text_of(*bytes))) : Value()};
    case Kind::byte_array:
      return SchemaAndValue{make_schema(SchemaType::bytes, true), bytes ? Value(*bytes) : Value()};
    default:
      return number_in(known_converter(kind_).type, bytes);
  }
}

}  // namespace logquake::connect
