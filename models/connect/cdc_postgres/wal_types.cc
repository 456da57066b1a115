#include "models/connect/cdc_postgres/wal_types.h"

#include <algorithm>
#include <array>
#include <bit>

#include "models/connect/cdc/cdc_types.h"
#include "models/connect/cdc/struct_builder.h"
#include "models/connect/data/decimal.h"
#include "models/postgres/values/shared_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

enum class WalForm : std::uint8_t {
  integer,
  text,
  real,
  boolean,
  numeric,
  money,
  bytes,
  date,
  time,
  timestamp,
  zoned_timestamp,
  zoned_time,
  interval,
  point,
  unknown
};

struct WalType {
  std::string_view name;
  WalForm form = WalForm::text;
  std::string_view zero{};  // stands in for NULL in a required column
  SchemaType schema = SchemaType::string;
  std::string_view logical{};  // under io.debezium
};

constexpr auto wal_types = std::to_array<WalType>({
    {"int4", WalForm::integer, "0", SchemaType::int32},
    {"int8", WalForm::integer, "0", SchemaType::int64},
    {"text"},
    {"varchar"},
    {"timestamp", WalForm::timestamp, "1970-01-01", SchemaType::int64, "time.MicroTimestamp"},
    {"timestamptz", WalForm::zoned_timestamp, "1970-01-01", SchemaType::string,
     "time.ZonedTimestamp"},
    {"numeric", WalForm::numeric, "0"},
    {"bool", WalForm::boolean, "f", SchemaType::boolean},
    {"uuid", WalForm::text, "", SchemaType::string, "data.Uuid"},
    {"jsonb", WalForm::text, "", SchemaType::string, "data.Json"},
    {"json", WalForm::text, "", SchemaType::string, "data.Json"},
    {"xml", WalForm::text, "", SchemaType::string, "data.Xml"},
    {"ltree", WalForm::text, "", SchemaType::string, "data.Ltree"},
    {"int2", WalForm::integer, "0", SchemaType::int16},
    {"oid", WalForm::integer, "0", SchemaType::int64},
    {"float4", WalForm::real, "0", SchemaType::float32},
    {"float8", WalForm::real, "0", SchemaType::float64},
    {"money", WalForm::money, "0"},
    {"bytea", WalForm::bytes},
    {"date", WalForm::date, "1970-01-01", SchemaType::int32, "time.Date"},
    {"time", WalForm::time, "00:00:00", SchemaType::int64, "time.MicroTime"},
    {"timetz", WalForm::zoned_time, "00:00:00", SchemaType::string, "time.ZonedTime"},
    {"interval", WalForm::interval, "00:00:00", SchemaType::int64, "time.MicroDuration"},
    {"point", WalForm::point, "(0,0)"},
    {"bpchar"},
    {"name"},
    {"citext"},
    {"inet"},
    {"cidr"},
    {"macaddr"},
    {"macaddr8"},
    // The real connector converts these; here they stay text.
    {"hstore"},
    {"bit"},
    {"varbit"},
    {"geometry"},
    {"geography"},
});

bool is_wal_array(const database::ColumnType& type) { return type.native_name.starts_with('_'); }

/// Of an array, that of its elements.
WalType wal_type_of(const database::ColumnType& type) {
  const auto name = std::string_view(type.native_name).substr(is_wal_array(type) ? 1 : 0);
  if (!type.members.empty()) return {.name = name, .logical = "data.Enum"};
  const auto* known = std::ranges::find(wal_types, name, &WalType::name);
  if (known != wal_types.end()) return *known;
  return {name, name.ends_with("range") ? WalForm::text : WalForm::unknown};
}

/// NULL for text that the type does not take.
postgres::Value parsed_as(postgres::TypeKind kind, std::string_view text, bool is_array = false) {
  auto parsed = postgres::from_text(text, {kind, is_array});
  return parsed ? std::move(*parsed) : postgres::Value();
}

Schema documented(const SchemaAndValue& example, const char* doc) {
  Schema schema = *example.schema;
  schema.doc = doc;
  return schema;
}

SchemaAndValue variable_decimal(std::string text) {
  const auto point = text.find('.');
  if (point != std::string::npos) text.erase(text.find_last_not_of('0') + 1);
  const int scale = point == std::string::npos ? 0 : static_cast<int>(text.size() - point - 1);
  if (text.ends_with('.')) text.pop_back();
  const auto bytes = decimal_bytes(text, scale);
  return StructBuilder("io.debezium.data.VariableScaleDecimal", 1)
      .required("scale", SchemaType::int32, scale)
      .required("value", SchemaType::bytes, bytes.value_or(Bytes()))
      .build(bytes.has_value());
}

SchemaAndValue geometry_point(std::string text) {
  std::erase_if(text, [](char letter) { return letter == '(' || letter == ')'; });
  auto parts = split_list(text);
  parts.resize(2);
  StructBuilder point("io.debezium.data.geometry.Point", 1);
  Bytes wkb{std::byte{1}, std::byte{1}, {}, {}, {}};  // little-endian, a point
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const double number = parse_number<double>(parts[i]).value_or(0);
    point.required(i == 0 ? "x" : "y", SchemaType::float64, number);
    for (unsigned shift = 0; shift < 64; shift += 8)
      wkb.push_back(static_cast<std::byte>(std::bit_cast<std::uint64_t>(number) >> shift));
  }
  return point.optional("wkb", SchemaType::bytes, wkb).optional("srid", SchemaType::int32).build();
}

/// Converts the values of one column, or the elements of its arrays.
class WalConverter {
 public:
  WalConverter(const database::ColumnType& column, const CdcSettings& settings)
      : type(wal_type_of(column)), column_(column), settings_(settings) {}

  const WalType type;

  Schema schema() const {
    const WalForm form = type.form;
    if (form == WalForm::numeric || form == WalForm::money) return number_schema();
    if (form == WalForm::point) return documented(geometry_point(""), "Geometry (POINT)");
    if (is_binary() && settings_.binary_mode == "bytes") return {.type = SchemaType::bytes};
    if (form == WalForm::interval && settings_.postgres.has_text_intervals)
      return named_schema(SchemaType::string, "io.debezium.time.Interval");
    const bool is_connects = settings_.has_connect_times;
    if (form == WalForm::date && is_connects) return *date_schema(false);
    if (form == WalForm::time && is_in_milliseconds())
      return is_connects ? *time_schema(false)
                         : named_schema(SchemaType::int32, "io.debezium.time.Time");
    if (form == WalForm::timestamp && is_in_milliseconds())
      return is_connects ? *timestamp_schema(false)
                         : named_schema(SchemaType::int64, "io.debezium.time.Timestamp");
    if (type.logical.empty()) return {.type = type.schema};
    Schema named = named_schema(type.schema, format("io.debezium.{}", type.logical));
    if (!column_.members.empty())
      named.parameters = {{"allowed", logquake::joined(column_.members, ",")}};
    return named;
  }

  /// Null for text that is no value of the type.
  Value value(std::string_view text) const {
    using Kind = postgres::TypeKind;
    const auto via = [text](Kind kind, auto convert) {
      const postgres::Value parsed = parsed_as(kind, text);
      return parsed.is_null() ? Value() : Value(convert(parsed));
    };
    using Parsed = const postgres::Value&;
    switch (type.form) {
      case WalForm::text:
        return std::string(text);
      case WalForm::integer:
        return via(Kind::int8, [](Parsed it) { return it.integer(); });
      case WalForm::real:
        return via(Kind::float8, [](Parsed it) { return it.real(); });
      case WalForm::boolean:
        return via(Kind::boolean, [](Parsed it) { return it.boolean(); });
      case WalForm::numeric:
      case WalForm::money:
        return number(std::string(text));
      case WalForm::bytes:
        return via(Kind::bytea, [this](Parsed it) { return binary(it.text()); });
      case WalForm::date:
        return via(Kind::date, [](Parsed it) {
          return std::clamp<std::int64_t>(it.integer(), INT32_MIN, INT32_MAX);
        });
      case WalForm::time:
      case WalForm::timestamp:
        return via(type.form == WalForm::time ? Kind::time : Kind::timestamp,
                   [this](Parsed it) { return time(it.integer()); });
      case WalForm::zoned_timestamp:
        return via(Kind::timestamptz, [this](Parsed it) { return zoned(it.integer()); });
      case WalForm::zoned_time:
        return zoned_time(text);
      case WalForm::interval:
        return via(Kind::interval, [this](Parsed it) { return interval(it.interval()); });
      case WalForm::point:
        return geometry_point(std::string(text)).value;
      case WalForm::unknown:
        break;
    }
    return binary(text);
  }

  Value placeholder() const {
    std::string text = settings_.postgres.placeholder;
    if (text.starts_with("hex:")) {
      const auto bytes = parsed_as(postgres::TypeKind::bytea, "\\x" + text.substr(4));
      if (!bytes.is_null()) text = bytes.text();
    }
    Value one = is_binary() ? binary(text) : value(text);
    if (!is_wal_array(column_)) return one;
    if (type.form != WalForm::integer) return List{std::move(one)};
    List codes;
    for (const char letter : text) codes.emplace_back(int{static_cast<unsigned char>(letter)});
    return codes;
  }

 private:
  bool is_binary() const { return type.form == WalForm::bytes || type.form == WalForm::unknown; }
  Value binary(std::string_view raw) const {
    return binary_value(to_bytes(raw), settings_.binary_mode);
  }
  int scale() const { return type.form == WalForm::money ? 2 : column_.scale; }

  bool is_in_milliseconds() const {
    if (type.form == WalForm::time && settings_.postgres.has_micro_times) return false;
    return settings_.has_connect_times || (scale() >= 0 && scale() <= 3);
  }

  Schema number_schema() const {
    if (settings_.decimal_mode != "precise")
      return {.type =
                  settings_.decimal_mode == "double" ? SchemaType::float64 : SchemaType::string};
    if (scale() < 0) return documented(variable_decimal("0"), "Variable scaled decimal");
    return *decimal_schema(scale(), false, static_cast<int>(column_.length));
  }

  Value number(std::string text) const {
    std::erase_if(text, [](char letter) { return letter == '$' || letter == ','; });
    const auto real = parse_number<double>(text);
    if (!real) return {};
    if (settings_.decimal_mode == "double") return *real;
    if (settings_.decimal_mode == "string") return text;
    if (scale() < 0) return variable_decimal(std::move(text)).value;
    auto bytes = decimal_bytes(text, scale());
    return bytes ? Value(std::move(*bytes)) : Value();
  }

  std::int64_t time(std::int64_t microseconds) const {
    // pgjdbc's constants for the two infinities.
    if (microseconds == postgres::infinite_future) return 9'223'372'036'825'200'000;
    if (microseconds == postgres::infinite_past) return -9'223'372'036'832'400'000;
    if (!is_in_milliseconds()) return microseconds;
    return (microseconds - (microseconds < 0 ? 999 : 0)) / 1000;
  }

  std::string zoned(std::int64_t microseconds) const {
    if (microseconds == postgres::infinite_future) return "infinity";
    if (microseconds == postgres::infinite_past) return "-infinity";
    std::string text =
        to_string(database::DateTime{microseconds}.cut_to(scale() < 0 ? 6 : scale()));
    std::ranges::replace(text, ' ', 'T');
    return text + "Z";
  }

  static Value zoned_time(std::string_view text) {
    const auto instant = parsed_as(postgres::TypeKind::timestamptz, format("2000-01-02 {}", text));
    if (instant.is_null()) return {};
    const auto of_day = postgres::Value::of_integer(instant.integer() % (24h / 1us));
    return postgres::to_text(of_day, {postgres::TypeKind::time}) + "Z";
  }

  Value interval(const postgres::Interval& span) const {
    const std::int64_t micros = span.microseconds;
    if (settings_.postgres.has_text_intervals)
      return format("P{}Y{}M{}DT{}H{}M{}S", span.months / 12, span.months % 12, span.days,
                    micros / (1h / 1us), micros / (60s / 1us) % 60,
                    static_cast<double>(micros % (60s / 1us)) / 1e6);
    const double days = span.months * (365.25 / 12) + span.days;
    return static_cast<std::int64_t>(
        std::clamp(days * 86'400e6 + static_cast<double>(micros), -9e18, 9e18));
  }

  const database::ColumnType& column_;
  const CdcSettings& settings_;
};

/// A literal counts as itself and a function call as zero; other expressions are no default.
Value wal_default_of(const database::Column& column, const WalConverter& converter) {
  const std::string& sql = column.default_value.text;
  const std::string lower = lower_case(sql);
  if (sql.empty() || lower.starts_with("null") || is_wal_array(column.type) ||
      converter.schema().type == SchemaType::structure)
    return {};
  if (sql.starts_with('\'')) {
    std::string text;
    for (std::size_t i = 1; i < sql.size(); ++i) {
      if (sql[i] == '\'' && sql[++i] != '\'') break;
      text += sql[i];
    }
    return converter.value(text);
  }
  const auto name_end = lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.");
  const bool is_call = name_end != std::string::npos && name_end > 0 && sql[name_end] == '(';
  if (!is_call && !lower.starts_with("current_") && !lower.starts_with("localtime"))
    return converter.value(sql);
  const auto name = converter.type.name;
  if (name == "uuid") return "00000000-0000-0000-0000-000000000000";
  return converter.value(name.starts_with("json") ? "{}" : converter.type.zero);
}

Value in_place_of_null(const database::Column& column, const WalConverter& converter) {
  if (is_wal_array(column.type)) return List();
  if (Value usual = wal_default_of(column, converter); !usual.is_null()) return usual;
  if (converter.type.form == WalForm::zoned_timestamp) return "1970-01-01T00:00:00Z";
  return converter.value(converter.type.zero);
}

/// Converters require that a struct has exactly the schema of its field.
Value with_field_schema(Value value, const WalConverter& converter, bool is_optional) {
  if (value.structure() == nullptr) return value;
  Schema schema = converter.schema();
  schema.optional = is_optional;
  return Struct{std::make_shared<const Schema>(std::move(schema)), value.structure()->values};
}

}  // namespace

database::Column wal_column_of(const postgres::ColumnDescription& described) {
  database::Column column{.name = described.name, .is_nullable = !described.not_null};
  if (!described.is_generated && !described.is_identity)
    column.default_value.text = described.default_sql;
  database::ColumnType& type = column.type;
  const auto builtin = postgres::builtin_type(described.type_name);
  type = {.kind = builtin ? postgres::to_shared_type(*builtin).kind : database::TypeKind::text,
          .length = -1,
          .scale = -1,
          .members = described.enum_labels,
          .native_name = described.type_name};
  if (described.typmod < 0 || described.type_name.ends_with("bit")) return column;
  const std::int32_t declared = described.typmod - 4;  // lengths count the varlena header
  if (const WalForm form = wal_type_of(type).form; form == WalForm::numeric) {
    type.length = declared >> 16;
    type.scale = declared & 0xffff;
  } else if (form == WalForm::text) {
    type.length = declared;
  } else {
    type.scale = described.typmod;
  }
  return column;
}

database::Row wal_row_of(postgres::TextRow texts) {
  database::Row row;
  row.reserve(texts.size());
  for (auto& text : texts)
    row.push_back(text ? database::Value(std::move(*text)) : database::Value());
  return row;
}

SchemaRef wal_schema_of(const database::Column& column, const CdcSettings& settings) {
  const WalConverter converter(column.type, settings);
  if (converter.type.form == WalForm::unknown && !settings.postgres.includes_unknown_types)
    return nullptr;
  Schema schema = converter.schema();
  if (is_wal_array(column.type)) {
    schema.optional = true;
    schema = {.type = SchemaType::array, .value_schema = std::make_shared<const Schema>(schema)};
  }
  schema.optional = column.is_nullable;
  if (Value usual = wal_default_of(column, converter); !usual.is_null())
    schema.default_value = std::move(usual);
  return std::make_shared<const Schema>(std::move(schema));
}

Value wal_value_of(const database::Value& value, const database::Column& column,
                   const CdcSettings& settings) {
  const WalConverter converter(column.type, settings);
  if (value.is_null())
    return column.is_nullable
               ? Value()
               : with_field_schema(in_place_of_null(column, converter), converter, false);
  const auto* text = value.as<std::string>();
  if (text == nullptr) return converter.placeholder();
  if (!is_wal_array(column.type))
    return with_field_schema(converter.value(*text), converter, column.is_nullable);
  const postgres::Value array = parsed_as(postgres::TypeKind::text, *text, true);
  if (array.is_null()) return {};
  List items;
  for (const postgres::Value& item : array.elements())
    items.push_back(item.is_null()
                        ? Value()
                        : with_field_schema(converter.value(item.text()), converter, true));
  return items;
}

}  // namespace logquake::connect
