// A record that fits an Avro schema, in the JSON form that avro_value() encodes.
#include <algorithm>

#include "app/service_test/samples/plausible_values.h"
#include "app/service_test/samples/readers.h"
#include "models/connect/data/avro_types.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test::samples {

namespace {

class AvroExample {
 public:
  /// Nothing for a record within itself, or beyond the limits.
  std::optional<Json> of(const connect::AvroType& type, const std::string& name) {
    if (contains(open_, &type) || open_.size() > 24 || ++steps_ > 10'000) return std::nullopt;
    open_.push_back(&type);
    auto value = generate(type, name);
    open_.pop_back();
    return value;
  }

 private:
  using Kind = connect::AvroType::Kind;

  std::optional<Json> generate(const connect::AvroType& type, const std::string& name) {
    constexpr std::int64_t millis = 1'700'000'000'000;
    const auto logical = type.json != nullptr ? text_member(*type.json, "logicalType") : "";
    switch (type.kind) {
      case Kind::null:
        return Json();
      case Kind::boolean:
        return Json(true);
      case Kind::string:
        return Json(text_for_name(logical.empty() ? name : logical).value_or("sample"));
      case Kind::bytes:
        return Json(logical == "decimal" ? "\x09" : "sample");
      case Kind::fixed:
        if (type.size < 1 || type.size > 4096) return std::nullopt;
        return Json(std::string(static_cast<std::size_t>(type.size - 1), '\0') + '\x09');
      case Kind::enumeration:
        if (type.symbols.empty()) return std::nullopt;
        return Json(type.symbols[0]);
      case Kind::array: {
        const auto item = of(*type.members[0], name);
        return Json(item ? Json::Array(1, *item) : Json::Array());
      }
      case Kind::map: {
        const auto item = of(*type.members[0], name);
        if (!item) return Json(Json::Object());
        return Json(Json::Object{{"key", *item}});
      }
      case Kind::record: {
        Json::Object record;
        for (const auto& field : type.fields) {
          const auto value = of(*field.type, field.name);
          if (!value) return std::nullopt;
          const auto* given = field.default_value;
          const bool has_text =
              given != nullptr && field.type->kind == Kind::string && !plain(*given).empty();
          record.push_back({field.name, has_text ? *given : *value});
        }
        return Json(std::move(record));
      }
      case Kind::choice: {
        std::optional<Json> otherwise;
        for (const auto* branch : type.members) {
          if (branch->kind == Kind::null)
            otherwise = Json();
          else if (auto value = of(*branch, name))
            return value;
        }
        return otherwise;
      }
      default:
        if (type.kind == Kind::int64 && has_match(logical + name, "(?i)timestamp"))
          return Json(logical.ends_with("micros") ? millis * 1000 : millis);
        return Json(logical == "date" ? millis / 86'400'000 : number_for_name(name));
    }
  }

  std::vector<const connect::AvroType*> open_;
  int steps_ = 0;
};

/// `is_type`: a text at this place names a type.
void repair_names(Json& schema, bool is_type) {
  if (const auto* text = schema.text(); text != nullptr && is_type)
    schema = Json(
        rewritten(*text, R"([^\w.\x{80}-\x{10ffff}])", [](const Regex::Match&) { return "_"; }));
  if (auto* list = schema.array()) {
    for (auto& each : *list) repair_names(each, is_type);
  }
  if (schema.object() == nullptr) return;
  for (auto& [key, value] : *schema.object()) {
    if (key == "fields") repair_names(value, false);
    if (key == "type" || key == "items" || key == "values" ||
        (is_type && (key == "name" || key == "namespace")))
      repair_names(value, true);
  }
}

}  // namespace

std::string with_valid_avro_names(const std::string& schema) {
  const auto json = connect::parse_json(schema);
  if (!json) return schema;
  auto repaired = *json;
  repair_names(repaired, true);
  return repaired == *json ? schema : to_json_text(repaired);
}

void read_avro(ExampleFile& file) {
  const auto skip = [&](const std::string& why) {
    file.found.skipped.push_back(format("{}: {}", file.name, why));
  };
  const auto json = connect::parse_json(with_valid_avro_names(file.text));
  if (!json) return skip(to_string(json.error()));
  const auto schema = connect::parse_avro_schema(*json);
  if (!schema) return skip(schema.error().message);
  const auto value = AvroExample().of(**schema, "");
  if (!value) return skip("the schema's values are too large or too deeply nested");
  file.found.samples.push_back(
      {.origin = file.name, .avro_schema = to_json_text(*json), .body = to_json_text(*value)});
}

}  // namespace logquake::scenario::service_test::samples
