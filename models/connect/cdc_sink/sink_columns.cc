#include "models/connect/cdc_sink/sink_columns.h"

#include <algorithm>
#include <array>

#include "models/connect/data/config_definition.h"
#include "models/connect/data/decimal.h"
#include "models/connect/jdbc/postgres_binding.h"
#include "models/database/values/schema.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

struct CalendarType {
  std::string_view name;
  std::string_view column;
  std::int64_t microseconds;  // in one of its units
};
constexpr auto calendar_types = std::to_array<CalendarType>({
    {logical::date, "date", 0},
    {logical::time, "time(6)", 1000},
    {logical::timestamp, "datetime(6)", 1000},
    {"io.debezium.time.Date", "date", 0},
    {"io.debezium.time.Time", "time(6)", 1000},
    {"io.debezium.time.MicroTime", "time(6)", 1},
    {"io.debezium.time.Timestamp", "datetime(6)", 1000},
    {"io.debezium.time.MicroTimestamp", "datetime(6)", 1},
});
constexpr std::string_view zoned_timestamp = "io.debezium.time.ZonedTimestamp";
constexpr std::string_view zoned_time_schema = "io.debezium.time.ZonedTime";
constexpr std::string_view duration_schema_name = "io.debezium.time.MicroDuration";
constexpr std::string_view variable_decimal_name = "io.debezium.data.VariableScaleDecimal";

/// Types that are bound as text and cast, by the name of their schema.
std::string_view postgres_cast_of(const Schema& schema) {
  constexpr auto casts = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{zoned_timestamp, "timestamp(6) with time zone"},
       {zoned_time_schema, "time(6) with time zone"},
       {duration_schema_name, "interval"},
       {variable_decimal_name, "numeric"},
       {"io.debezium.data.Uuid", "uuid"},
       {"io.debezium.data.Json", "json"}});
  for (const auto& [name, type] : casts) {
    if (schema.name == name) return type;
  }
  return {};
}

const CalendarType* calendar_type_of(const Schema& schema) {
  const auto* found = std::ranges::find(calendar_types, schema.name, &CalendarType::name);
  return found == calendar_types.end() ? nullptr : found;
}

/// Empty where there is none.
std::string sink_type_of(const Schema& schema, bool is_key) {
  const auto parameter = [&schema](std::string_view name, const char* usual) {
    return schema.parameter(name) == nullptr ? std::string(usual) : *schema.parameter(name);
  };
  if (const auto* calendar = calendar_type_of(schema)) return std::string(calendar->column);
  if (schema.name == zoned_timestamp) return "timestamp(6)";
  if (schema.name == variable_decimal_name) return "double";
  if (schema.name == "io.debezium.time.Year") return "year";
  if (schema.name == "io.debezium.data.Bits") return format("bit({})", parameter("length", "1"));
  if (schema.name == logical::decimal)
    return format("decimal({},{})", parameter("connect.decimal.precision", "65"),
                  parameter("scale", "0"));
  if (schema.name.starts_with("io.debezium.data.Enum")) {
    std::vector<std::string> members;
    for (const std::string& member : split_list(parameter("allowed", "")))
      members.push_back(database::quoted_text(member));
    return format("{}({})", schema.name.ends_with("Set") ? "set" : "enum", joined(members, ","));
  }
  if (schema.type == SchemaType::string) return is_key ? "varchar(255)" : "longtext";
  if (schema.type == SchemaType::bytes) return is_key ? "varbinary(255)" : "longblob";
  constexpr std::array<std::string_view, 7> plain{"tinyint", "smallint", "integer", "bigint",
                                                  "float",   "double",   "boolean"};
  const auto place = static_cast<std::size_t>(schema.type);
  return place < plain.size() ? std::string(plain.at(place)) : std::string();
}

std::string postgres_sink_type_of(const Schema& schema) {
  if (const auto* calendar = calendar_type_of(schema))
    return std::string(calendar->column == "datetime(6)" ? "timestamp(6)" : calendar->column);
  if (schema.name == variable_decimal_name) return "double precision";
  if (const auto cast = postgres_cast_of(schema); !cast.empty()) return std::string(cast);
  if (schema.name == logical::decimal) {
    const auto* precision = schema.parameter("connect.decimal.precision");
    const auto* scale = schema.parameter("scale");
    return format("decimal({},{})", precision == nullptr ? "38" : *precision,
                  scale == nullptr ? "0" : *scale);
  }
  if (schema.type == SchemaType::array && schema.value_schema->name == "io.debezium.data.Uuid")
    return "uuid[]";
  if (schema.type == SchemaType::array && schema.value_schema->name == logical::decimal)
    return "decimal[]";
  return schema.type == SchemaType::int32 ? "integer" : lower_case(postgres_base_type(schema));
}

database::Value variable_decimal_parameter(const Struct& decimal) {
  const Value* scale = decimal.find("scale");
  const Value* digits = decimal.find("value");
  if (scale == nullptr || digits == nullptr || scale->integer() == nullptr ||
      digits->bytes() == nullptr)
    return {};
  const std::string unscaled = decimal_text(*digits->bytes(), 0);
  return database::Value(format("{}e{}", unscaled, -*scale->integer()));
}

}  // namespace

std::string sink_placeholder_of(const Schema& schema, std::string_view column_type,
                                const JdbcDialect& dialect) {
  const std::string cast = schema.type == SchemaType::array ? postgres_sink_type_of(schema)
                                                            : std::string(postgres_cast_of(schema));
  return cast.empty() ? postgres_placeholder(dialect, schema, column_type, true)
                      : format("cast(? as {})", cast);
}

Result<std::string> sink_column_of(const Schema& schema, bool is_key, const JdbcDialect& dialect) {
  std::string text =
      dialect.has_strict_types() ? postgres_sink_type_of(schema) : sink_type_of(schema, is_key);
  if (text.empty()) {
    return connect_error(format("Failed to resolve column type for schema: {} ({})",
                                name_of(schema.type), schema.name.empty() ? "null" : schema.name));
  }
  if (schema.default_value && !text.starts_with("long")) {
    const database::Value usual =
        sink_value_of({std::make_shared<const Schema>(schema), {}}, dialect);
    const bool is_number = usual.as<std::int64_t>() != nullptr;
    text += " DEFAULT " + (is_number                    ? to_string(usual)
                           : dialect.has_strict_types() ? postgres::quote_literal(to_string(usual))
                                                        : database::quoted_text(to_string(usual)));
  }
  return text + (schema.optional && !is_key ? " NULL" : " NOT NULL");
}

database::Value sink_value_of(const SchemaAndValue& data, const JdbcDialect& dialect) {
  const Schema& schema = *data.schema;
  const Value value = data.value.is_null() ? schema.default_value.value_or(Value()) : data.value;
  if (value.structure() != nullptr && schema.name == variable_decimal_name)
    return variable_decimal_parameter(*value.structure());
  if (dialect.has_strict_types()) {
    if (auto text = postgres_cast_parameter(schema, value); !text.is_null()) return text;
    if (value.text() != nullptr) return database::Value(*value.text());
    if (value.integer() != nullptr && schema.name == duration_schema_name)
      return database::Value(format("{} seconds", *value.integer() / 1'000'000));
  }
  if (const auto* number = value.integer()) {
    const CalendarType* calendar = calendar_type_of(schema);
    if (calendar == nullptr) return database::Value(*number);
    if (calendar->column == "date")
      return database::Value(database::Date{static_cast<std::int32_t>(*number)});
    const std::int64_t microseconds = *number * calendar->microseconds;
    return calendar->column == "time(6)" ? database::Value(database::Time{microseconds, 6})
                                         : database::Value(database::DateTime{microseconds, 6});
  }
  if (const auto* is_true = value.boolean()) return database::Value::boolean(*is_true);
  if (const auto* number = value.number()) return database::Value(*number);
  if (const auto* bytes = value.bytes()) {
    if (const auto scale = decimal_scale(schema); scale && schema.name == logical::decimal)
      return database::Value(decimal_text(*bytes, *scale));
    database::Binary binary{std::string(text_of(*bytes))};
    if (schema.name == "io.debezium.data.Bits") std::ranges::reverse(binary.bytes);
    return database::Value(std::move(binary));
  }
  if (value.text() == nullptr) return database::Value::null();
  std::string text = *value.text();
  if (schema.name == zoned_timestamp && text.ends_with('Z')) {
    text.pop_back();
    std::ranges::replace(text, 'T', ' ');
  }
  return database::Value(std::move(text));
}

}  // namespace logquake::connect
