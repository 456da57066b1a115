#include "models/database/sql/functions.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "models/database/sql/calendar_functions.h"
#include "models/database/sql/date_format.h"
#include "models/database/sql/json_text.h"
#include "models/database/sql/plain_functions.h"
#include "models/database/sql/text_functions.h"
#include "models/database/values/common_type.h"
#include "models/database/values/conversion.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Kind = Value::Kind;

enum class Function : std::uint8_t {
  abs,
  coalesce,
  concat,
  connection_id,
  current_date,
  current_time,
  database,
  char_length,
  greatest,
  if_then,
  ifnull,
  last_insert_id,
  least,
  length,
  lower,
  now,
  nullif,
  substring,
  sysdate,
  timestampadd,
  trim,
  upper,
  user,
  utc_timestamp,
  version,
  ceiling,
  concat_ws,
  date_format,
  date_part,
  datediff,
  field,
  floor,
  json_valid,
  left,
  lpad,
  rand,
  repeat,
  replace,
  right,
  round,
  uuid,
  of_session,
};
struct FunctionName {
  std::string_view name;
  Function function;
  std::uint32_t least;
  std::uint32_t most;
};
constexpr std::uint32_t any = 1'000'000;
constexpr std::array function_names{
    FunctionName{"ABS", Function::abs, 1, 1},
    FunctionName{"CHAR_LENGTH", Function::char_length, 1, 1},
    FunctionName{"CHARACTER_LENGTH", Function::char_length, 1, 1},
    FunctionName{"COALESCE", Function::coalesce, 1, any},
    FunctionName{"CONCAT", Function::concat, 1, any},
    FunctionName{"CONNECTION_ID", Function::connection_id, 0, 0},
    FunctionName{"CURDATE", Function::current_date, 0, 0},
    FunctionName{"CURRENT_DATE", Function::current_date, 0, 0},
    FunctionName{"CURRENT_TIME", Function::current_time, 0, 1},
    FunctionName{"CURRENT_TIMESTAMP", Function::now, 0, 1},
    FunctionName{"CURRENT_USER", Function::user, 0, 0},
    FunctionName{"CURTIME", Function::current_time, 0, 1},
    FunctionName{"DATABASE", Function::database, 0, 0},
    FunctionName{"GREATEST", Function::greatest, 2, any},
    FunctionName{"IF", Function::if_then, 3, 3},
    FunctionName{"IFNULL", Function::ifnull, 2, 2},
    FunctionName{"LAST_INSERT_ID", Function::last_insert_id, 0, 0},
    FunctionName{"LCASE", Function::lower, 1, 1},
    FunctionName{"LEAST", Function::least, 2, any},
    FunctionName{"LENGTH", Function::length, 1, 1},
    FunctionName{"LOCALTIME", Function::now, 0, 1},
    FunctionName{"LOCALTIMESTAMP", Function::now, 0, 1},
    FunctionName{"LOWER", Function::lower, 1, 1},
    FunctionName{"NOW", Function::now, 0, 1},
    FunctionName{"NULLIF", Function::nullif, 2, 2},
    FunctionName{"NVL", Function::ifnull, 2, 2},
    FunctionName{"SCHEMA", Function::database, 0, 0},
    FunctionName{"SUBSTR", Function::substring, 2, 3},
    FunctionName{"SUBSTRING", Function::substring, 2, 3},
    FunctionName{"SYSDATE", Function::sysdate, 0, 1},
    FunctionName{"TIMESTAMPADD", Function::timestampadd, 2, 2},
    FunctionName{"TRIM", Function::trim, 1, 1},
    FunctionName{"UCASE", Function::upper, 1, 1},
    FunctionName{"UPPER", Function::upper, 1, 1},
    FunctionName{"USER", Function::user, 0, 0},
    FunctionName{"UTC_TIMESTAMP", Function::utc_timestamp, 0, 1},
    FunctionName{"VERSION", Function::version, 0, 0},
    FunctionName{"CEIL", Function::ceiling, 1, 1},
    FunctionName{"CEILING", Function::ceiling, 1, 1},
    FunctionName{"CONCAT_WS", Function::concat_ws, 2, any},
    FunctionName{"DATE", Function::date_part, 1, 1},
    FunctionName{"DATE_FORMAT", Function::date_format, 2, 2},
    FunctionName{"DATEDIFF", Function::datediff, 2, 2},
    FunctionName{"DAY", Function::date_part, 1, 1},
    FunctionName{"DAYOFMONTH", Function::date_part, 1, 1},
    FunctionName{"FIELD", Function::field, 2, any},
    FunctionName{"FLOOR", Function::floor, 1, 1},
    FunctionName{"HOUR", Function::date_part, 1, 1},
    FunctionName{"JSON_VALID", Function::json_valid, 1, 1},
    FunctionName{"LEFT", Function::left, 2, 2},
    FunctionName{"LPAD", Function::lpad, 2, 3},
    FunctionName{"MINUTE", Function::date_part, 1, 1},
    FunctionName{"MONTH", Function::date_part, 1, 1},
    FunctionName{"RAND", Function::rand, 0, 0},
    FunctionName{"REPEAT", Function::repeat, 2, 2},
    FunctionName{"REPLACE", Function::replace, 3, 3},
    FunctionName{"RIGHT", Function::right, 2, 2},
    FunctionName{"ROUND", Function::round, 1, 2},
    FunctionName{"SECOND", Function::date_part, 1, 1},
    FunctionName{"UUID", Function::uuid, 0, 0},
    FunctionName{"YEAR", Function::date_part, 1, 1},
    FunctionName{"GET_LOCK", Function::of_session, 2, 2},
    FunctionName{"IS_FREE_LOCK", Function::of_session, 1, 1},
    FunctionName{"IS_USED_LOCK", Function::of_session, 1, 1},
    FunctionName{"NEXTVAL", Function::of_session, 2, 2},
    FunctionName{"RELEASE_ALL_LOCKS", Function::of_session, 0, 0},
    FunctionName{"RELEASE_LOCK", Function::of_session, 1, 1},
    FunctionName{"SLEEP", Function::of_session, 1, 1},
};

// What the real server has beside these. Source: information_schema.sql_functions of 10.11.
constexpr std::string_view functions_left_out =
    " ACOS ADDTIME ADD_MONTHS AES_DECRYPT AES_ENCRYPT ASIN ATAN ATAN2 BENCHMARK BIN "
    "BINLOG_GTID_POS BIT_AND BIT_COUNT BIT_LENGTH BIT_OR BIT_XOR CHAR CHR COERCIBILITY COLLATION "
    "COLUMN_ADD COLUMN_CHECK COLUMN_CREATE COLUMN_DELETE COLUMN_EXISTS COLUMN_GET COLUMN_JSON "
    "COLUMN_LIST COMPRESS CONV COS COT CRC32 CRC32C CUME_DIST DECODE DECODE_HISTOGRAM DEFAULT "
    "DEGREES DENSE_RANK DES_DECRYPT DES_ENCRYPT ENCODE ENCRYPT EXP EXPORT_SET EXTRACTVALUE "
    "FIRST_VALUE FOUND_ROWS FROM_BASE64 FROM_DAYS GET_FORMAT INET6_ATON INET6_NTOA "
    "INET_ATON INET_NTOA INSERT IS_IPV4 IS_IPV4_COMPAT IS_IPV4_MAPPED IS_IPV6 "
    "JSON_ARRAYAGG JSON_ARRAY_APPEND JSON_ARRAY_INSERT JSON_COMPACT JSON_CONTAINS "
    "JSON_CONTAINS_PATH JSON_DEPTH JSON_DETAILED JSON_EQUALS JSON_EXISTS JSON_INSERT JSON_KEYS "
    "JSON_LOOSE JSON_MERGE JSON_MERGE_PATCH JSON_MERGE_PRESERVE JSON_NORMALIZE JSON_OBJECTAGG "
    "JSON_OVERLAPS JSON_PRETTY JSON_QUERY JSON_QUOTE JSON_REMOVE JSON_REPLACE JSON_SEARCH "
    "JSON_SET JSON_TYPE LAG LASTVAL LEAD LENGTHB LN LOAD_FILE LOG LOG10 LOG2 MAKEDATE MAKETIME "
    "MAKE_SET MASTER_GTID_WAIT MASTER_POS_WAIT MD5 MEDIAN NAME_CONST NATURAL_SORT_KEY "
    "NTH_VALUE NTILE NVL2 OCT OCTET_LENGTH OLD_PASSWORD ORD PASSWORD PERCENTILE_CONT "
    "PERCENTILE_DISC PERCENT_RANK PERIOD_ADD PERIOD_DIFF PI POSITION QUOTE RADIANS RANDOM_BYTES "
    "RANK REGEXP_INSTR REGEXP_REPLACE REGEXP_SUBSTR ROW_COUNT "
    "ROW_NUMBER SCHEMAS SEC_TO_TIME SESSION_USER SETVAL SFORMAT SHA SHA2 SIN SOUNDEX STD "
    "STDDEV STDDEV_POP STDDEV_SAMP SUBTIME SYSTEM_USER SYS_GUID TAN TIMESTAMP TIME_FORMAT "
    "TO_BASE64 TO_CHAR TO_DAYS TO_SECONDS UNCOMPRESS UNCOMPRESSED_LENGTH UPDATEXML "
    "UTC_TIME UUID_SHORT VARIANCE VAR_POP VAR_SAMP WEEK WEEKOFYEAR WEIGHT_STRING YEARWEEK "
    "CHARSET CURRENT_ROLE GEOMFROMTEXT LAST_VALUE LINESTRING POINT POLYGON ROW ROWNUM VALUE ";

const FunctionName* find_function(std::string_view name) {
  for (const auto& known : function_names) {
    if (same_name(known.name, name)) return &known;
  }
  return nullptr;
}

bool any_null(Arguments arguments) {
  return std::any_of(arguments.begin(), arguments.end(),
                     [](const Value& value) { return value.is_null(); });
}

std::string with_case(std::string text, bool upper) {
  for (char& letter : text) {
    if (upper && letter >= 'a' && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
    if (!upper && letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  return text;
}

SqlResult<int> digits_argument(Arguments arguments) {
  if (arguments.empty()) return 0;
  const auto* digits = arguments[0].as<std::int64_t>();
  if (digits == nullptr || *digits < 0 || *digits > 6) {
    return SqlError::of(
        SqlErrorCode::too_big_precision,
        format("Too big precision specified for 'current_timestamp'. Maximum is 6"));
  }
  return static_cast<int>(*digits);
}

SqlResult<Value> clock_reading(WallTime time, std::int64_t offset, Arguments arguments) {
  const auto digits = digits_argument(arguments);
  if (!digits) return digits.error();
  const auto microseconds =
      std::chrono::duration_cast<std::chrono::microseconds>(time.time_since_epoch()).count() +
      offset * one_second;
  return Value(DateTime{microseconds, 6}.cut_to(*digits));
}

Value extreme(Arguments arguments, int direction) {
  if (any_null(arguments)) return Value::null();
  const Value* best = &arguments[0];
  for (const Value& value : arguments) {
    if (*compare(value, *best) * direction > 0) best = &value;
  }
  return *best;
}

Value rounded(Arguments arguments) {
  const Value& value = arguments[0];
  const double given = arguments.size() == 2 ? number_of(arguments[1]) : 0;
  const int digits = static_cast<int>(std::clamp(given, -30.0, 30.0));
  if (const auto* exact = value.as<Decimal>(); exact != nullptr && digits >= 0)
    return Value(exact->rounded(std::min(digits, exact->scale())));
  const bool is_whole = value.kind() == Kind::integer || value.kind() == Kind::unsigned_integer;
  if (is_whole && digits >= 0) return value;
  const double unit = std::pow(10.0, std::abs(digits));
  const double number = number_of(value);
  if (is_whole || value.kind() == Kind::decimal) {
    const auto whole = static_cast<std::int64_t>(std::round(number / unit) * unit);
    return value.kind() == Kind::decimal ? Value(Decimal::of(whole)) : Value(whole);
  }
  // Floating numbers are rounded half to even, as the machine does.
  return Value(digits >= 0 ? std::rint(number * unit) / unit : std::rint(number / unit) * unit);
}

Value whole_beside(const Value& value, bool upper) {
  const bool is_whole = value.kind() == Kind::integer || value.kind() == Kind::unsigned_integer;
  if (is_whole) return value;
  const double number = upper ? std::ceil(number_of(value)) : std::floor(number_of(value));
  constexpr double most = 9e18;
  const bool is_exact = value.kind() == Kind::decimal && std::abs(number) < most;
  return is_exact ? Value(static_cast<std::int64_t>(number)) : Value(number);
}

Value located(Arguments arguments) {
  for (std::size_t i = 1; i < arguments.size(); ++i) {
    if (compare(arguments[0], arguments[i]) == 0)
      return Value::integer(static_cast<std::int64_t>(i));
  }
  return Value::integer(0);
}

/// In the form of UUID(), without its clock and its machine.
Value unique_text(const SessionView& session) {
  const std::uint64_t high = session.random();
  const std::uint64_t low = session.random();
  return Value(format("{:08x}-{:04x}-1{:03x}-{:04x}-{:012x}", high >> 32, high >> 16 & 0xffff,
                      high & 0xfff, (low >> 48 & 0x3fff) | 0x8000, low & 0xffffffffffff));
}

}  // namespace

FunctionCheck check_function(std::string_view name, std::uint32_t arguments) {
  const FunctionName* found = find_function(name);
  if (const PlainFunction* plain = find_plain_function(name)) {
    const bool lacks_value = plain->name == "JSON_OBJECT" && arguments % 2 == 1;
    return {.exists = true,
            .takes_so_many = arguments >= plain->least && arguments <= plain->most && !lacks_value};
  }
  if (found == nullptr) {
    const bool known = functions_left_out.find(" " + with_case(std::string(name), true) + " ") !=
                       std::string_view::npos;
    return {.is_left_out = known || same_name(name.substr(0, 3), "ST_")};
  }
  if (arguments == 1 &&
      (found->function == Function::rand || found->function == Function::last_insert_id))
    return {.exists = true, .is_left_out = true};
  return {.exists = true, .takes_so_many = arguments >= found->least && arguments <= found->most};
}

bool is_session_function(std::string_view name) {
  const FunctionName* found = find_function(name);
  return found != nullptr && found->function == Function::of_session;
}

SqlResult<Value> call_function(const ExpressionNode& call, Arguments arguments,
                               const EvaluationContext& context) {
  const SessionView& session = *context.session;
  const FunctionName* const found = find_function(call.name);
  if (found == nullptr) {
    const PlainFunction& plain = *find_plain_function(call.name);
    if (plain.call == nullptr) return json_made_of(call, arguments);
    return !plain.takes_null && any_null(arguments) ? Value::null()
                                                    : plain.call(arguments, session);
  }
  const Function function = found->function;
  switch (function) {
    case Function::coalesce:
    case Function::ifnull:
      for (const Value& value : arguments) {
        if (!value.is_null()) return value;
      }
      return Value::null();
    case Function::if_then:
      return truth_of(arguments[0]).value_or(false) ? arguments[1] : arguments[2];
    case Function::nullif:
      if (call.is_case_sensitive &&
          compare(with_binary_collation(arguments[0]), with_binary_collation(arguments[1])) != 0)
        return arguments[0];
      return compare(arguments[0], arguments[1]) == 0 ? Value::null() : arguments[0];
    case Function::connection_id:
      return Value::integer(session.connection_id);
    case Function::database:
      return session.database.empty() ? Value::null() : Value(session.database);
    case Function::user:
      return Value(session.user);
    case Function::version:
      return Value::text("10.11.19-MariaDB-log");
    case Function::last_insert_id:
      return Value(session.last_insert_id);
    case Function::now:
      return clock_reading(session.statement_start, session.zone_offset_seconds, arguments);
    case Function::sysdate:
      return clock_reading(session.current_time, session.zone_offset_seconds, arguments);
    case Function::utc_timestamp:
      return clock_reading(session.statement_start, 0, arguments);
    case Function::current_date:
      return Value(date_time_of(session.statement_start, session.zone_offset_seconds).date());
    case Function::current_time: {
      const DateTime now = date_time_of(session.statement_start, session.zone_offset_seconds);
      return Value(Time{now.microseconds - now.date().days * one_day, 0});
    }
    case Function::greatest:
      return extreme(arguments, 1);
    case Function::least:
      return extreme(arguments, -1);
    case Function::concat_ws:
      return arguments[0].is_null() ? Value::null() : joined_with(arguments);
    case Function::field:
      return located(arguments);
    case Function::rand:
      // 53 bits, as many as a floating number holds.
      return Value(std::ldexp(static_cast<double>(session.random() >> 11), -53));
    case Function::of_session:
      if (!session.call) return not_modelled(format("{} outside a session", found->name));
      return session.call(found->name, arguments);
    case Function::uuid:
      return unique_text(session);
    default:
      break;
  }
  if (any_null(arguments)) return Value::null();
  switch (function) {
    case Function::abs:
      if (const auto* whole = arguments[0].as<std::int64_t>()) {
        if (*whole == INT64_MIN) {
          return SqlError::of(SqlErrorCode::bigint_out_of_range,
                              format("BIGINT value is out of range in 'abs({})'", *whole));
        }
        return Value(*whole < 0 ? -*whole : *whole);
      }
      if (const auto* exact = arguments[0].as<Decimal>()) {
        return exact->is_negative() ? Value(exact->negated()) : Value(*exact);
      }
      if (arguments[0].kind() == Kind::unsigned_integer) return arguments[0];
      return Value(std::abs(number_of(arguments[0])));
    case Function::concat: {
      std::string text;
      for (const Value& value : arguments) text += to_string(value);
      if (std::ranges::count(arguments, Kind::binary, &Value::kind) > 0)
        return Value(Binary{std::move(text)});
      return Value(std::move(text));
    }
    case Function::length:
      return Value::integer(static_cast<std::int64_t>(to_string(arguments[0]).size()));
    case Function::char_length:
      return Value::integer(static_cast<std::int64_t>(character_count(to_string(arguments[0]))));
    case Function::lower:
      return Value(with_case(to_string(arguments[0]), false));
    case Function::upper:
      return Value(with_case(to_string(arguments[0]), true));
    case Function::substring:
      return substring(arguments);
    case Function::trim:
      return trimmed(arguments[0]);
    case Function::round:
      return rounded(arguments);
    case Function::floor:
    case Function::ceiling:
      return whole_beside(arguments[0], function == Function::ceiling);
    case Function::left:
    case Function::right:
      return end_of(arguments, function == Function::right);
    case Function::lpad:
    case Function::repeat:
      return filled(arguments, function == Function::lpad);
    case Function::replace:
      return Value(
          replaced(to_string(arguments[0]), to_string(arguments[1]), to_string(arguments[2])));
    case Function::json_valid:
      return Value::boolean(is_json(to_string(arguments[0])));
    case Function::date_part:
      return part_of(call.name, arguments[0]);
    case Function::datediff:
      return days_between(arguments[0], arguments[1]);
    case Function::date_format: {
      const auto moment = reading_of(arguments[0]);
      const std::string pattern = to_string(arguments[1]);
      if (!knows_pattern(pattern)) return not_modelled("weeks in DATE_FORMAT");
      if (!moment || moment->is_zero()) return Value::null();
      return Value(formatted(*moment, pattern));
    }
    default:
      return add_interval(arguments[1], arguments[0], call.qualifier, false);  // TIMESTAMPADD
  }
}

ExpressionType function_type(const ExpressionNode& call,
                             std::span<const ExpressionType> arguments) {
  const FunctionName* found = find_function(call.name);
  if (const PlainFunction* plain = find_plain_function(call.name)) return plain->type(arguments);
  const bool nullable =
      std::any_of(arguments.begin(), arguments.end(), [](const auto& a) { return a.is_nullable; });
  const auto common = [](std::span<const ExpressionType> values) {
    ColumnType type;
    for (const ExpressionType& value : values) type = common_type(type, value.type);
    return type;
  };
  const auto digits = static_cast<int>(std::clamp<std::int64_t>(
      arguments.empty() ? 0 : arguments.back().constant.value_or(0), 0, Decimal::max_scale));
  switch (found == nullptr ? Function::concat : found->function) {
    case Function::coalesce:
    case Function::ifnull: {
      ExpressionType type{common(arguments)};
      type.is_nullable = std::all_of(arguments.begin(), arguments.end(),
                                     [](const auto& a) { return a.is_nullable; });
      return type;
    }
    case Function::if_then:
      return {common(arguments.subspan(1)), arguments[1].is_nullable || arguments[2].is_nullable};
    case Function::abs:
    case Function::greatest:
    case Function::least:
      return {common(arguments), nullable};
    case Function::nullif:
      return {arguments[0].type, true};
    case Function::connection_id:
    case Function::last_insert_id:
    case Function::length:
    case Function::char_length:
    case Function::field:
      return {{.kind = TypeKind::bigint, .length = 20}, nullable};
    case Function::of_session:
      return {{.kind = same_name(call.name, "NEXTVAL") ? TypeKind::bigint : TypeKind::integer,
               .length = 20},
              !same_name(call.name, "SLEEP")};
    case Function::datediff:
      return {{.kind = TypeKind::bigint, .length = 7}, true};
    case Function::json_valid:
      return {{.kind = TypeKind::integer, .length = 1}, true};
    case Function::date_part:
      if (same_name(call.name, "DATE")) return {{.kind = TypeKind::date}, true};
      return {{.kind = TypeKind::integer, .length = 10}, true};
    case Function::rand:
      return {{.kind = TypeKind::real_double}, false};
    case Function::floor:
    case Function::ceiling:
      if (arguments[0].type.kind == TypeKind::decimal || is_integer(arguments[0].type.kind))
        return {{.kind = TypeKind::bigint, .length = 20}, nullable};
      return {{.kind = TypeKind::real_double}, nullable};
    case Function::round:
      if (is_text(arguments[0].type.kind)) return {{.kind = TypeKind::real_double}, nullable};
      if (arguments[0].type.kind != TypeKind::decimal ||
          (arguments.size() == 2 && !arguments[1].constant))
        return {arguments[0].type, nullable};
      return {{.kind = TypeKind::decimal,
               .length = Decimal::max_digits,
               .scale = arguments.size() == 2 ? digits : 0},
              nullable};
    case Function::now:
    case Function::sysdate:
    case Function::utc_timestamp:
      return {{.kind = TypeKind::datetime, .scale = digits}, false};
    case Function::timestampadd:
      return {{.kind = TypeKind::datetime}, true};
    case Function::current_date:
      return {{.kind = TypeKind::date}, false};
    case Function::current_time:
      return {{.kind = TypeKind::time}, false};
    case Function::version:
      return {{.kind = TypeKind::varchar, .length = 255}, false};
    default:
      return {{.kind = TypeKind::varchar, .length = 255}, true};
  }
}

}  // namespace logquake::database
