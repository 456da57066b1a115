#include "models/connect/transforms/timestamp_converter.h"

#include <limits>
#include <utility>

#include "models/connect/data/civil_time.h"
#include "models/connect/transforms/date_pattern.h"
#include "models/connect/transforms/structures.h"
#include "models/connect/transforms/value_text.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// Java's TimeUnit stops at the ends of long.
std::int64_t times(std::int64_t number, std::int64_t factor) {
  using Limits = std::numeric_limits<std::int64_t>;
  if (number > Limits::max() / factor) return Limits::max();
  return number < Limits::min() / factor ? Limits::min() : number * factor;
}

struct TimestampConversion {
  std::string field;  // empty: the whole value
  std::string target;
  std::string precision;
  std::string pattern_text;
  std::optional<DatePattern> pattern;

  /// How many of the precision's units a millisecond has; 1 also for seconds.
  std::int64_t per_millisecond() const {
    return precision == "nanoseconds" ? 1'000'000 : precision == "microseconds" ? 1'000 : 1;
  }
  std::int64_t milliseconds_each() const { return precision == "seconds" ? 1'000 : 1; }

  Result<std::int64_t> instant_of(const SchemaAndValue& data) const {
    if (const auto instant = instant_in(data)) return *instant;
    if (const std::int64_t* number = data.value.integer())
      return times(*number, milliseconds_each()) / per_millisecond();
    const std::string* text = data.value.text();
    if (text == nullptr) {
      return data_error(format("TimestampConverter does not support class {} objects as timestamps",
                               java_class_of(data)));
    }
    if (!pattern) {
      return Error{
          ErrorCode::null_pointer,
          R"x(Cannot invoke "java.text.SimpleDateFormat.parse(String)" because "config.format" is null)x"};
    }
    if (const auto instant = pattern->read(*text)) return *instant;
    return data_error(format("Could not parse timestamp: value ({}) does not match pattern ({})",
                             *text, pattern_text));
  }

  SchemaRef target_schema(bool is_optional) const {
    if (target == "Date") return date_schema(is_optional);
    if (target == "Time") return time_schema(is_optional);
    if (target == "Timestamp") return timestamp_schema(is_optional);
    return make_schema(target == "unix" ? SchemaType::int64 : SchemaType::string, is_optional);
  }

  Value target_value(std::int64_t instant) const {
    if (pattern && target == "string") return pattern->write(instant);
    if (target == "unix") return times(instant, per_millisecond()) / milliseconds_each();
    const std::int64_t of_day = (instant % day_milliseconds + day_milliseconds) % day_milliseconds;
    if (target == "Date")
      return instant / day_milliseconds - (instant % day_milliseconds < 0 ? 1 : 0);
    return target == "Time" ? of_day : instant;
  }

  Result<SchemaAndValue> converted(const SchemaAndValue& data) const {
    SchemaAndValue made;
    if (const Schema* schema = data.schema.get()) {
      const bool is_known = schema->type == SchemaType::string ||
                            schema->type == SchemaType::int64 || schema->name == logical::date ||
                            schema->name == logical::time;
      if (!is_known) {
        return connect_error(
            format("Schema Schema{{{}{}}} does not correspond to a known timestamp type format",
                   schema->name.empty() ? "" : schema->name + ":", name_of(schema->type)));
      }
      made.schema = target_schema(schema->optional);
    }
    if (data.value.is_null()) return made;
    const auto instant = instant_of(data);
    if (!instant) return instant.error();
    made.value = target_value(*instant);
    return made;
  }

  Result<SchemaAndValue> without_schema(const SchemaAndValue& data) const {
    if (data.value.is_null()) return data;
    auto entries = require_map(data, purpose);
    if (!entries) return entries.error();
    auto made = converted({nullptr, entry_of(*entries, field)});
    if (!made) return made;
    set_entry(*entries, field, std::move(made->value));
    return SchemaAndValue{nullptr, std::move(entries).value()};
  }

  Result<SchemaAndValue> operator()(const SchemaAndValue& data) const {
    if (field.empty()) return converted(data);
    if (data.schema == nullptr) return without_schema(data);
    const auto structure = require_struct(data, purpose);
    if (!structure && !data.value.is_null()) return structure.error();
    if (data.schema->type != SchemaType::structure) return no_fields();
    const Struct absent{data.schema, std::vector<Value>(data.schema->fields.size())};
    auto fields = fields_of(structure ? **structure : absent);
    Schema shell = basics_of(*data.schema);
    shell.optional = data.schema->optional;
    FieldValue* const stamp = field_named(fields, field);
    if (!structure) {
      if (stamp != nullptr) stamp->data.schema = target_schema(stamp->data.schema->optional);
      return SchemaAndValue{make_struct_schema(std::move(shell), fields).value(), {}};
    }
    if (stamp != nullptr) {
      if (auto done = replace(stamp->data, converted(stamp->data)); !done) return done.error();
    }
    return make_struct(std::move(shell), std::move(fields));
  }

  static constexpr std::string_view purpose = "converting timestamp formats";
};

Result<Transformation> make_timestamp_converter(const ParsedConfig& config, Side side) {
  TimestampConversion convert{config.text("field"), config.text("target.type"),
                              config.text("unix.precision"), config.text("format"), std::nullopt};
  if (!convert.pattern_text.empty()) {
    auto pattern = DatePattern::parse(convert.pattern_text);
    if (!pattern) {
      return Error{ErrorCode::config,
                   format("Invalid value {} for configuration TimestampConverter requires a "
                          "SimpleDateFormat-compatible pattern for string timestamps: {}",
                          to_string(pattern.error()), convert.pattern_text)};
    }
    convert.pattern = std::move(pattern).value();
  } else if (convert.target == "string") {
    return Error{
        ErrorCode::config,
        "TimestampConverter requires format option to be specified when using string timestamps"};
  }
  return Transformation([side, convert](ConnectRecord& record) {
    return replace(record.half(side), convert(record.half(side)));
  });
}

}  // namespace

TransformationClass timestamp_converter() {
  return {
      "TimestampConverter", true,
      ConfigDefinition({key("field", ConfigType::string, ""),
                        required_key("target.type", ConfigType::string)
                            .one_of({"string", "unix", "Date", "Time", "Timestamp"}),
                        DatePattern::setting("format", ""),
                        key("unix.precision", ConfigType::string, "milliseconds")
                            .one_of({"nanoseconds", "microseconds", "milliseconds", "seconds"})}),
      make_timestamp_converter};
}

}  // namespace logquake::connect
