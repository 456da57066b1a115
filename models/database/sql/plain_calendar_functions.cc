// Functions that take dates apart, and turn them into seconds and zones.
#include <algorithm>
#include <array>
#include <cmath>

#include "models/database/sql/date_format.h"
#include "models/database/sql/plain_functions.h"
#include "models/database/values/time_zone.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

/// Makes a function of one that takes a moment: NULL of what is none, and of the date of zeros.
template <auto take>
Value of_moment(Arguments given, const SessionView& /*session*/) {
  const auto moment = reading_of(given[0]);
  return moment && !moment->is_zero() ? Value(take(*moment)) : Value();
}

std::int64_t weekday(const DateTime& moment) { return weekday_of(moment.date()); }
CivilDate civil(const DateTime& moment) { return civil_of(moment.date().days); }
Time time_of_day(const DateTime& moment) {
  return {moment.microseconds - moment.date().days * one_day, moment.digits};
}

constexpr std::int64_t last_stamp = INT32_MAX;  // in seconds

Value unix_timestamp(Arguments given, const SessionView& session) {
  const auto moment = given.empty()
                          ? date_time_of(session.statement_start, session.zone_offset_seconds)
                          : reading_of(given[0]);
  if (!moment || moment->is_zero()) return {};
  const std::int64_t since = moment->microseconds - session.zone_offset_seconds * one_second;
  if (since < 0 || since / one_second > last_stamp) return {};
  if (moment->digits == 0) return Value(since / one_second);
  return Value(Decimal(false, std::to_string(since), 6).rounded(moment->digits));
}

ExpressionType seconds_type(ArgumentTypes given) {
  const int scale = given.empty() || !is_temporal(given[0].type.kind) ? 0 : given[0].type.scale;
  return {{.kind = scale == 0 ? TypeKind::bigint : TypeKind::decimal, .length = 17, .scale = scale},
          true};
}

Value from_unixtime(Arguments given, const SessionView& session) {
  const double seconds = number_of(given[0]);
  if (seconds < 0 || seconds >= last_stamp + 1) return {};
  const auto* exact = given[0].as<Decimal>();
  const DateTime moment =
      DateTime{std::llround(seconds * one_second) + session.zone_offset_seconds * one_second, 6}
          .cut_to(exact == nullptr ? 0 : std::min(exact->scale(), 6));
  return given.size() == 1 ? Value(moment) : Value(formatted(moment, to_string(given[1])));
}

/// A server without its tables of zones knows no names, as that of Debian's packages.
Value convert_zone(Arguments given, const SessionView& /*session*/) {
  const auto offset_of = [](const Value& zone) {
    return same_name(to_string(zone), "UTC") ? std::nullopt : zone_offset_of(to_string(zone));
  };
  auto moment = reading_of(given[0]);
  const auto from = offset_of(given[1]);
  const auto to = offset_of(given[2]);
  if (!moment || moment->is_zero() || !from || !to) return {};
  moment->microseconds += (*to - *from) * one_second;
  return Value(*moment);
}

std::optional<Time> time_in(const Value& value) {
  if (const auto* time = value.as<Time>()) return *time;
  if (const auto moment = reading_of(value); moment && !moment->is_zero())
    return time_of_day(*moment);
  return parse_time(to_string(value));
}

Value time_between(Arguments given, const SessionView& /*session*/) {
  constexpr std::int64_t longest = (838 * 3'600 + 59 * 60 + 59) * one_second;
  const auto later = reading_of(given[0]);
  const auto earlier = reading_of(given[1]);
  if (later.has_value() != earlier.has_value() ||
      (later && (later->is_zero() || earlier->is_zero())))
    return {};
  const auto one = later ? Time{later->microseconds, later->digits} : time_in(given[0]);
  const auto other = earlier ? Time{earlier->microseconds, earlier->digits} : time_in(given[1]);
  if (!one || !other) return {};
  return Value(Time{std::clamp(one->microseconds - other->microseconds, -longest, longest),
                    std::max(one->digits, other->digits)});
}

/// STR_TO_DATE, for patterns of numbers: %Y %y %m %c %d %e %H %k %i %s %S %T. Another makes it NULL.
Value read_by_pattern(Arguments given, const SessionView& /*session*/) {
  const std::string text = to_string(given[0]);
  const std::string pattern = replaced(to_string(given[1]), "%T", "%H:%i:%s");
  constexpr std::array<std::string_view, 6> letters{"Yy", "mc", "de", "Hk", "i", "sS"};
  std::array<std::int64_t, 6> parts{};
  bool has_time = false;
  std::size_t at = 0;
  for (std::size_t next = 0; next < pattern.size(); ++next) {
    while (at < text.size() && text[at] == ' ') ++at;
    if (pattern[next] != '%') {
      if (pattern[next] != ' ' && at < text.size() && text[at++] != pattern[next]) return {};
      continue;
    }
    const char letter = pattern[++next];
    const auto* const field = std::ranges::find_if(
        letters, [letter](auto each) { return each.find(letter) != each.npos; });
    if (field == letters.end()) return {};
    has_time = has_time || field - letters.begin() >= 3;
    const std::size_t begin = at;
    while (at < text.size() && is_digit(text[at]) && at - begin < (letter == 'Y' ? 4U : 2U)) ++at;
    if (at == begin && at < text.size()) return {};
    auto& part = parts.at(static_cast<std::size_t>(field - letters.begin()));
    part = parse_number<std::int64_t>(text.substr(begin, at - begin)).value_or(0);
    if (field == letters.begin() && at - begin <= 2) part += part < 70 ? 2000 : 1900;
  }
  const auto moment = parse_date_time(format("{:04}-{:02}-{:02} {:02}:{:02}:{:02}", parts[0],
                                             parts[1], parts[2], parts[3], parts[4], parts[5]));
  if (!moment) return {};
  return has_time ? Value(*moment) : Value(moment->date());
}

constexpr auto of_date = always<TypeKind::date>;
constexpr auto of_time = always<TypeKind::time>;

constexpr auto calendar_table = std::to_array<PlainFunction>({
    {"CONVERT_TZ", 3, 3, always<TypeKind::datetime>, convert_zone},
    {"DAYNAME", 1, 1, of_text, of_moment<[](const DateTime& at) { return formatted(at, "%W"); }>},
    {"DAYOFWEEK", 1, 1, of_int, of_moment<[](const DateTime& at) { return weekday(at) + 1; }>},
    {"DAYOFYEAR", 1, 1, of_int, of_moment<[](const DateTime& at) {
       return std::int64_t{at.date().days - days_of({civil(at).year, 1, 1}) + 1};
     }>},
    {"FROM_UNIXTIME", 1, 2,
     [](ArgumentTypes given) {
       return (given.size() == 1 ? always<TypeKind::datetime> : of_text)(given);
     },
     from_unixtime},
    {"LAST_DAY", 1, 1, of_date, of_moment<[](const DateTime& at) {
       const CivilDate date = civil(at);
       return Date{days_of({date.year, date.month, days_in_month(date.year, date.month)})};
     }>},
    {"MICROSECOND", 1, 1, of_int,
     of_moment<[](const DateTime& at) { return time_of_day(at).microseconds % one_second; }>},
    {"MONTHNAME", 1, 1, of_text, of_moment<[](const DateTime& at) { return formatted(at, "%M"); }>},
    {"QUARTER", 1, 1, of_int,
     of_moment<[](const DateTime& at) { return std::int64_t{(civil(at).month + 2) / 3}; }>},
    {"STR_TO_DATE", 2, 2, of_text, read_by_pattern},
    {"TIME", 1, 1, of_time,
     [](Arguments given, const SessionView&) {
       const auto time = time_in(given[0]);
       return time ? Value(*time) : Value();
     }},
    {"TIMEDIFF", 2, 2, of_time, time_between},
    {"TIME_TO_SEC", 1, 1, of_int,
     [](Arguments given, const SessionView&) {
       const auto time = time_in(given[0]);
       return time ? Value(time->microseconds / one_second) : Value();
     }},
    {"UNIX_TIMESTAMP", 0, 1, seconds_type, unix_timestamp},
    {"UTC_DATE", 0, 0, of_date,
     [](Arguments, const SessionView& session) {
       return Value(date_time_of(session.statement_start, 0).date());
     }},
    {"WEEKDAY", 1, 1, of_int, of_moment<[](const DateTime& at) { return (weekday(at) + 6) % 7; }>},
});

}  // namespace

std::span<const PlainFunction> plain_calendar_functions() { return calendar_table; }

}  // namespace logquake::database
