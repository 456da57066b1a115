#include "models/connect/transforms/value_transforms.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "models/connect/data/decimal.h"
#include "models/connect/data/single_precision.h"
#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/transform_settings.h"
#include "models/connect/transforms/value_text.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

bool is_whole(SchemaType type) { return type <= SchemaType::int64; }
bool is_floating(SchemaType type) {
  return type == SchemaType::float32 || type == SchemaType::float64;
}

/// The schema's, or what Java infers.
SchemaType type_in(const SchemaAndValue& data) {
  if (data.schema != nullptr) return data.schema->type;
  const Value& value = data.value;
  if (value.boolean() != nullptr) return SchemaType::boolean;
  if (value.integer() != nullptr) return SchemaType::int64;
  if (value.number() != nullptr) return SchemaType::float64;
  if (value.text() != nullptr) return SchemaType::string;
  if (value.bytes() != nullptr) return SchemaType::bytes;
  return value.list() != nullptr ? SchemaType::array : SchemaType::map;
}

/// The digits of a Decimal; nothing of other values.
std::optional<std::string> decimal_in(const SchemaAndValue& data) {
  if (data.schema == nullptr || data.schema->name != logical::decimal) return std::nullopt;
  const auto scale = decimal_scale(*data.schema);
  if (!scale || data.value.bytes() == nullptr) return std::nullopt;
  return decimal_text(*data.value.bytes(), *scale);
}

// ---- Cast ----

/// Java keeps the lowest bits.
std::int64_t lowest_bits(std::int64_t number, SchemaType type) {
  if (type == SchemaType::int8) return static_cast<std::int8_t>(number);
  if (type == SchemaType::int16) return static_cast<std::int16_t>(number);
  return type == SchemaType::int32 ? static_cast<std::int32_t>(number) : number;
}

/// Java cuts the fraction, and stops at the ends of int, or of long.
template <class Whole>
std::int64_t saturated(double number) {
  using Limits = std::numeric_limits<Whole>;
  if (std::isnan(number)) return 0;
  if (number >= static_cast<double>(Limits::max())) return Limits::max();
  if (number <= static_cast<double>(Limits::min())) return Limits::min();
  return static_cast<Whole>(number);
}

/// The lowest 64 bits of what stands before the point.
std::int64_t whole_part(std::string_view digits) {
  std::uint64_t whole = 0;
  for (const char digit : digits.substr(0, digits.find('.'))) {
    if (digit != '-') whole = whole * 10 + static_cast<std::uint64_t>(digit - '0');
  }
  return static_cast<std::int64_t>(digits.starts_with('-') ? 0 - whole : whole);
}

/// As Java's parseInt() and its kin; nothing where they refuse.
std::optional<Value> parsed_as(std::string_view text, SchemaType type) {
  if (type == SchemaType::boolean) return Value(lower_case(text) == "true");
  if (is_floating(type)) text = trimmed_value(text);
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  if (is_whole(type)) {
    const auto number = parse_number<std::int64_t>(text);
    if (!number || lowest_bits(*number, type) != *number) return std::nullopt;
    return Value(*number);
  }
  if (!text.empty() && std::string_view("fFdD").find(text.back()) != std::string_view::npos)
    text.remove_suffix(1);
  const auto number = parse_number<double>(text);
  if (!number || !std::isfinite(*number)) return std::nullopt;
  return Value(type == SchemaType::float32 ? to_single(*number) : *number);
}

Result<Value> cast_value(const SchemaAndValue& data, SchemaType to) {
  if (data.value.is_null()) return Value();
  const SchemaType from = type_in(data);
  if (from > SchemaType::bytes) {
    return data_error(
        format("Cast transformation does not support casting from {}; supported types are [INT8, "
               "INT16, INT32, INT64, FLOAT32, FLOAT64, BOOLEAN, STRING, BYTES]",
               name_of(from)));
  }
  if (to == SchemaType::string) return Value(value_text(data));
  if (const std::string* text = data.value.text()) {
    if (auto parsed = parsed_as(*text, to)) return *parsed;
    return data_error(format("Value ({}) was out of range for requested data type", *text));
  }
  std::int64_t whole = 0;
  double real = 0;
  if (const auto digits = decimal_in(data)) {
    whole = whole_part(*digits);
    real = parse_number<double>(*digits).value_or(0);
  } else if (const double* number = data.value.number()) {
    real = from == SchemaType::float32 ? from_single(*number) : *number;
    whole = to < SchemaType::int64 ? saturated<std::int32_t>(real) : saturated<std::int64_t>(real);
  } else if (from == SchemaType::bytes) {
    return data_error("Unexpected type in Cast transformation: class [B");
  } else {
    whole = from == SchemaType::boolean ? (*data.value.boolean() ? 1 : 0) : *data.value.integer();
    real = static_cast<double>(whole);
  }
  if (to == SchemaType::boolean) return Value(whole != 0);
  if (is_whole(to)) return Value(lowest_bits(whole, to));
  return Value(to == SchemaType::float32 ? to_single(real) : real);
}

/// `shell` says what the new schema has beside its type.
Result<SchemaAndValue> cast_data(const SchemaAndValue& data, SchemaType to, Schema shell) {
  auto value = cast_value(data, to);
  if (!value) return value.error();
  if (data.schema == nullptr) return SchemaAndValue{nullptr, std::move(value).value()};
  shell.type = to;
  shell.optional = data.schema->optional;
  if (const auto& fallback = data.schema->default_value) {
    auto cast = cast_value({data.schema, *fallback}, to);
    if (!cast) return cast.error();
    shell.default_value = std::move(cast).value();
  }
  return SchemaAndValue{std::make_shared<const Schema>(std::move(shell)), std::move(value).value()};
}

/// The type for each field; for the empty name that of the whole value.
using Casts = std::map<std::string, SchemaType>;

Result<Casts> casts_in(const std::vector<std::string>& spec) {
  const auto wrong = [](std::string why) { return Error{ErrorCode::config, std::move(why)}; };
  if (spec.empty()) return wrong("Must specify at least one field to cast.");
  Casts casts;
  for (const auto& mapping : spec) {
    const auto parts = colon_parts(mapping);
    if (parts.size() > 2) {
      return wrong(format("Invalid value {} for configuration renames: Invalid rename mapping: {}",
                          list_text(spec), mapping));
    }
    const std::string_view name = trimmed_value(parts.back());
    auto type = SchemaType::int8;
    while (type != SchemaType::structure && name_of(type) != upper_case(name))
      type = static_cast<SchemaType>(static_cast<int>(type) + 1);
    if (name_of(type) != upper_case(name)) {
      return wrong(format(
          "Invalid value java.lang.IllegalArgumentException: No enum constant "
          "org.apache.kafka.connect.data.Schema.Type.{} for configuration Invalid type found in "
          "casting spec: {}",
          upper_case(name), name));
    }
    if (type > SchemaType::string) {
      return wrong(
          format("Cast transformation does not support casting to {}; supported types are "
                 "[INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, BOOLEAN, STRING]",
                 name_of(type)));
    }
    casts[parts.size() == 1 ? std::string() : std::string(trimmed_value(parts.front()))] = type;
  }
  if (casts.contains("") && spec.size() > 1) {
    return wrong(
        "Cast transformations that specify a type to cast the entire value to may ony specify a "
        "single cast in their spec");
  }
  return casts;
}

Result<SchemaAndValue> cast_fields(const SchemaAndValue& data, const Casts& casts) {
  constexpr std::string_view purpose = "cast types";
  if (data.value.is_null()) return data;
  if (casts.contains(""))
    return cast_data(data, casts.at(""), data.schema ? basics_of(*data.schema) : Schema{});
  if (data.schema == nullptr) {
    auto entries = require_map(data, purpose);
    if (!entries) return entries.error();
    for (const auto& [name, type] : casts) {
      auto value = cast_value({nullptr, entry_of(*entries, name)}, type);
      if (!value) return value.error();
      set_entry(*entries, name, std::move(value).value());
    }
    return SchemaAndValue{nullptr, std::move(entries).value()};
  }
  if (data.schema->type != SchemaType::structure) return no_fields();
  const auto structure = require_struct(data, purpose);
  if (!structure) return structure.error();
  auto fields = fields_of(**structure);
  for (FieldValue& field : fields) {
    const auto type = casts.find(field.name);
    if (type == casts.end()) continue;
    if (auto cast = replace(field.data, cast_data(field.data, type->second, {})); !cast)
      return cast.error();
  }
  Schema shell = basics_of(*data.schema);
  shell.optional = data.schema->optional;
  return make_struct(std::move(shell), std::move(fields));
}

ConfigKey spec_key() {
  const auto complaint = [](const std::string& spec) -> std::optional<std::string> {
    const auto casts = casts_in(split_list(spec));
    return casts ? std::nullopt : std::optional(casts.error().message);
  };
  ConfigKey made =
      required_key("spec", ConfigType::list)
          .valid(complaint, "pairs such as age:int32, or one type for the whole value");
  made.complains_in_own_words = true;
  return made;
}

// ---- MaskField ----

struct Mask {
  std::vector<std::string> names;
  std::optional<std::string> replacement;

  Result<Value> replaced(const SchemaAndValue& data, const std::string& text) const {
    const SchemaType type = type_in(data);
    if (type == SchemaType::string) return Value(text);
    std::optional<Value> number;
    if (decimal_in(data)) {
      if (auto bytes = decimal_bytes(text, decimal_scale(*data.schema).value())) number = *bytes;
    } else if (type <= SchemaType::float64 && !instant_in(data)) {
      number = parsed_as(text, type);
    } else {
      return data_error(format("Cannot mask value of type class {} with custom replacement.",
                               java_class_of(data)));
    }
    if (number) return *number;
    return data_error(format("Unable to convert {} (class java.lang.String) to number", text));
  }

  Result<Value> masked(const SchemaAndValue& data, bool is_of_source) const {
    if (data.value.is_null()) return Value();
    if (replacement) return replaced(data, *replacement);
    const auto cannot = [](std::string_view name) {
      return data_error(format("Cannot mask value of type: class {}", name));
    };
    // A driver's instants are of classes of its own, which the transformation does not know.
    if (instant_in(data) && is_of_source)
      return cannot("java.sql." + data.schema->name.substr(data.schema->name.rfind('.') + 1));
    if (decimal_in(data)) {
      if (is_of_source && decimal_scale(*data.schema).value() != 0) {
        return data_error(
            format("Decimal value has mismatching scale for given Decimal schema. "
                   "Schema has scale {}, value has scale 0.",
                   decimal_scale(*data.schema).value()));
      }
      return Value(Bytes{std::byte{0}});
    }
    const SchemaType type = type_in(data);
    if (is_whole(type)) return Value(0);
    if (is_floating(type)) return Value(0.0);
    if (type == SchemaType::boolean) return Value(false);
    if (type == SchemaType::string) return Value("");
    if (type == SchemaType::array) return Value(List{});
    if (type == SchemaType::map) return Value(Entries{});
    return cannot(java_class_of(data));
  }

  Result<SchemaAndValue> operator()(const SchemaAndValue& data, bool is_of_source) const {
    constexpr std::string_view purpose = "mask fields";
    if (data.schema == nullptr) {
      auto entries = require_map(data, purpose);
      if (!entries) return entries.error();
      for (const auto& name : names) {
        auto value = masked({nullptr, entry_of(*entries, name)}, is_of_source);
        if (!value) return value.error();
        set_entry(*entries, name, std::move(value).value());
      }
      return SchemaAndValue{nullptr, std::move(entries).value()};
    }
    const auto structure = require_struct(data, purpose);
    if (!structure) return structure.error();
    auto fields = fields_of(**structure);
    for (FieldValue& field : fields) {
      if (std::ranges::count(names, field.name) == 0) continue;
      auto value = masked(field.data, is_of_source);
      if (!value) return value.error();
      field.data.value = std::move(value).value();
    }
    return make_struct(*data.schema, std::move(fields));
  }
};

}  // namespace

std::vector<TransformationClass> value_transformations() {
  return {{"Cast", true, ConfigDefinition({spec_key()}),
           [](const ParsedConfig& config, Side side) -> Result<Transformation> {
             return Transformation(
                 [side, casts = casts_in(config.list("spec")).value()](ConnectRecord& record) {
                   return replace(record.half(side), cast_fields(record.half(side), casts));
                 });
           }},
          {"MaskField", true,
           ConfigDefinition({names_key("fields"),
                             key("replacement", ConfigType::string, std::nullopt).non_empty()}),
           [](const ParsedConfig& config, Side side) -> Result<Transformation> {
             const Mask mask{config.list("fields"), config.maybe("replacement")};
             return Transformation([side, mask](ConnectRecord& record) {
               return replace(record.half(side), mask(record.half(side), !record.offset));
             });
           }}};
}

}  // namespace logquake::connect
