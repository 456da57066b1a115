#include "scenarios/connect/views/carried_value.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "models/connect/data/json.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

// ---- numbers ----

/// A decimal number without its notation: "-012.50", "-12.5" and "-1.25e1" are one.
struct Number {
  bool is_negative = false;
  std::string digits;      // without zeros at either end; empty for zero
  std::int64_t point = 0;  // the digits are those of 0.DIGITS, times ten to this power
  bool operator==(const Number&) const = default;
};

std::optional<Number> number_in(std::string_view text) {
  Number number;
  if (!text.empty() && (text.front() == '-' || text.front() == '+')) {
    number.is_negative = text.front() == '-';
    text.remove_prefix(1);
  }
  bool is_fraction = false;
  bool has_digit = false;
  while (!text.empty() && (is_digit(text.front()) || (text.front() == '.' && !is_fraction))) {
    if (text.front() == '.') {
      is_fraction = true;
    } else {
      has_digit = true;
      if (text.front() != '0' || !number.digits.empty()) {
        number.digits += text.front();
        if (!is_fraction) ++number.point;
      } else if (is_fraction) {
        --number.point;
      }
    }
    text.remove_prefix(1);
  }
  if (!has_digit) return std::nullopt;
  if (!text.empty()) {  // an exponent of a few digits, or no number
    constexpr std::size_t longest = 5;
    if ((text.front() != 'e' && text.front() != 'E') || text.size() > longest) return std::nullopt;
    text.remove_prefix(1);
    const bool is_small = text.starts_with('-');
    if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
    if (text.empty() || !std::all_of(text.begin(), text.end(), is_digit)) return std::nullopt;
    std::int64_t exponent = 0;
    for (const char letter : text) exponent = exponent * 10 + (letter - '0');
    number.point += is_small ? -exponent : exponent;
  }
  while (!number.digits.empty() && number.digits.back() == '0') number.digits.pop_back();
  if (number.digits.empty()) return Number{};
  return number;
}

/// The number with the first `digits` digits, rounded.
Number rounded(Number number, std::size_t digits) {
  if (number.digits.size() <= digits) return number;
  const bool is_up = number.digits[digits] >= '5';
  number.digits.resize(digits);
  if (is_up) {
    auto at = number.digits.rbegin();
    while (at != number.digits.rend() && *at == '9') *at++ = '0';
    if (at == number.digits.rend()) {
      number.digits.insert(number.digits.begin(), '1');
      ++number.point;
    } else {
      ++*at;
    }
  }
  while (!number.digits.empty() && number.digits.back() == '0') number.digits.pop_back();
  return number;
}

Arrival compare(const Number& sent, const Number& found) {
  if (sent == found) return {.is_own = true, .limit = {}};
  // DOUBLE keeps 15 digits for certain. FLOAT keeps 6, and shows it where it is written out as a
  // DOUBLE: 3.14 is 3.140000104904175 then.
  const auto fewer = std::min(sent.digits.size(), found.digits.size());
  const auto more = std::max(sent.digits.size(), found.digits.size());
  const bool is_double = more > 15 && rounded(sent, 15) == rounded(found, 15);
  const bool is_float = more > 12 && fewer <= 9 && rounded(sent, 6) == rounded(found, 6);
  if (!is_double && !is_float) return {};
  return {true, Limit{"C-JSO-62", Phrase("numbers are rounded to floating-point precision")}};
}

// ---- dates and times ----

/// A date-time or time of day as a count of microseconds, with the digits of its fraction.
struct Moment {
  std::int64_t micros = 0;
  std::size_t digits = 0;
  bool has_date = false;
};

// "13:05:09.25" in microseconds; nothing for what is no time of day.
std::optional<Moment> time_in(std::string_view text) {
  const auto colon = text.find(':');
  if (colon == std::string_view::npos || colon < 2 || text.size() < colon + 6) return std::nullopt;
  if (text[colon + 3] != ':') return std::nullopt;
  std::int64_t parts[3]{};
  const std::string_view fields[3]{text.substr(0, colon), text.substr(colon + 1, 2),
                                   text.substr(colon + 4, 2)};
  for (std::size_t at = 0; at < 3; ++at) {
    if (!std::all_of(fields[at].begin(), fields[at].end(), is_digit)) return std::nullopt;
    for (const char letter : fields[at]) parts[at] = parts[at] * 10 + (letter - '0');
  }
  Moment moment{.micros = ((parts[0] * 60 + parts[1]) * 60 + parts[2]) * 1'000'000};
  const auto fraction = text.substr(colon + 6);
  if (fraction.empty()) return moment;
  moment.digits = fraction.size() - 1;
  if (fraction.front() != '.' || moment.digits == 0 || moment.digits > 6 ||
      !std::all_of(fraction.begin() + 1, fraction.end(), is_digit))
    return std::nullopt;
  std::int64_t unit = 100'000;
  for (const char letter : fraction.substr(1)) {
    moment.micros += (letter - '0') * unit;
    unit /= 10;
  }
  return moment;
}

constexpr std::size_t date_size = 10;  // "2024-07-04"

std::optional<std::int64_t> day_in(std::string_view text) {
  if (text.size() != date_size || text[4] != '-' || text[7] != '-') return std::nullopt;
  std::int64_t year = 0;
  std::int64_t month = 0;
  std::int64_t day = 0;
  for (std::size_t at = 0; at < date_size; ++at) {
    if (at == 4 || at == 7) continue;
    if (!is_digit(text[at])) return std::nullopt;
    auto& part = at < 4 ? year : at < 7 ? month : day;
    part = part * 10 + (text[at] - '0');
  }
  // Days since 0000-03-01 of the calendar that has always been this one.
  const auto since_march = (month + 9) % 12;
  const auto years = year - (month <= 2 ? 1 : 0);
  return years * 365 + years / 4 - years / 100 + years / 400 + (since_march * 306 + 5) / 10 + day;
}

std::optional<Moment> moment_in(std::string_view text) {
  const bool has_date = text.size() > date_size && text[4] == '-' && text[date_size] == ' ';
  auto moment = time_in(has_date ? text.substr(date_size + 1) : text);
  if (!moment || !has_date) return moment;
  const auto day = day_in(text.substr(0, date_size));
  if (!day) return std::nullopt;
  moment->has_date = true;
  moment->micros += *day * 24 * 3600 * 1'000'000;
  return moment;
}

bool is_zero_date(std::string_view text) { return text.starts_with("0000-00-00"); }

// Debezium has a date as days since 1970, a date-time as milliseconds or microseconds.
bool is_counted_from_1970(const std::string& sent, const std::string& found) {
  const auto count = parse_number<std::int64_t>(found);
  if (is_zero_date(sent)) return count == 0 || found.starts_with("1970-01-01");
  if (!count) return false;
  const auto first_day = *day_in("1970-01-01");
  if (const auto day = day_in(sent)) return count == *day - first_day;
  const auto moment = moment_in(sent);
  if (!moment || !moment->has_date) return false;
  const auto micros = moment->micros - first_day * 86'400'000'000;
  return *count == micros || (moment->digits <= 3 && *count == micros / 1000);
}

Arrival compare(const Moment& sent, const Moment& found, bool shifts_times) {
  if (sent.has_date != found.has_date) return {};
  if (sent.micros == found.micros) return {.is_own = true, .limit = {}};
  constexpr std::int64_t whole_day = 86'400'000'000;
  if (!sent.has_date && sent.micros == whole_day && found.micros == 0)
    return {true, Limit{"C-JSO-64", Phrase("the TIME 24:00:00 arrives as 00:00:00")}};
  constexpr std::int64_t quarter_of_an_hour = 900'000'000;
  constexpr std::int64_t widest = 26 * 4;  // quarters between the earliest and the latest zone
  // Connect has milliseconds; the target's column may have fewer digits still.
  std::int64_t unit = 1'000;
  for (auto digits = found.digits; digits < 3; ++digits) unit *= 10;
  const auto kept = sent.micros - sent.micros % unit;
  const bool is_cut = kept != sent.micros;
  if (kept == found.micros) {
    return {
        true,
        Limit{
            "C-JSI-63",
            unit == 1'000
                ? Phrase(
                      "times are truncated to milliseconds, the precision of Connect's time types")
                : Phrase("times keep only as many fractional digits as the target column has")}};
  }
  const auto shift = found.micros - kept;  // of a time of day it may be round the clock
  if (shifts_times && shift % quarter_of_an_hour == 0 &&
      std::abs(shift / quarter_of_an_hour) <= widest) {
    return {
        true,
        Limit{
            "C-JSI-63",
            is_cut
                ? Phrase(
                      "date-times are shifted by the difference between the configured time zones, "
                      "and truncated to milliseconds")
                : Phrase("date-times are shifted by the difference between the configured time "
                         "zones")}};
  }
  return {};
}

// The usual case, without parsing: a table that the sink creates has DATETIME(3).
LOGQUAKE_HOT bool has_zero_fraction_added(std::string_view sent, std::string_view found) {
  constexpr std::string_view shape = "0000-00-00 00:00:00";
  return found.size() == shape.size() + 4 && found.ends_with(".000") && found.starts_with(sent) &&
         std::ranges::equal(sent, shape, {}, [](char each) { return is_digit(each) ? '0' : each; });
}

// ---- PostgreSQL ----

/// As MariaDB prints a boolean, a time in UTC or a CHAR.
std::string in_common_form(std::string text) {
  if (text == "t" || text == "true") return "1";
  if (text == "f" || text == "false") return "0";
  if (text.size() > date_size && day_in(std::string_view(text).substr(0, date_size))) {
    if (text[date_size] == 'T') text[date_size] = ' ';
    text.resize(text.size() - (text.ends_with("+00") ? 3 : text.ends_with('Z') ? 1 : 0));
  }
  text.resize(text.find_last_not_of(' ') + 1);
  return text;
}

bool is_bytea_of(const std::string& bytea, const std::string& bytes) {
  if (!bytea.starts_with("\\x")) return false;
  std::string hex;
  for (const char each : bytes) hex += format("{:02x}", static_cast<unsigned char>(each));
  return bytea.substr(2) == hex || "0x" + bytea.substr(2) == lower_case(bytes);
}

bool is_same_json(const connect::Json& one, const connect::Json& other) {
  if (one.array() != nullptr && other.array() != nullptr)
    return std::ranges::equal(*one.array(), *other.array(), is_same_json);
  if (one.object() == nullptr || other.object() == nullptr)
    return to_json_text(one) == to_json_text(other);
  return one.object()->size() == other.object()->size() &&
         std::ranges::all_of(*one.object(), [&other](const auto& member) {
           const auto& [name, value] = member;
           const auto* same = other.find(name);
           return same != nullptr && is_same_json(value, *same);
         });
}

/// PostgreSQL rounds to the digits of its column, where MariaDB truncates (PG-TXN-10).
bool is_rounded_up(const Moment& sent, const Moment& found) {
  for (std::int64_t unit = 10; unit <= 1'000'000; unit *= 10) {
    if ((sent.micros + unit / 2) / unit * unit == found.micros) return true;
  }
  return false;
}

}  // namespace

Arrival postgres_arrival_of(const std::optional<std::string>& sent,
                            const std::optional<std::string>& found, bool shifts_times) {
  if (!sent || !found) return arrival_of(sent, found, shifts_times);
  const auto one = in_common_form(*sent);
  auto other = in_common_form(*found);
  // PostgreSQL prints no trailing zeros, which would look like a column with fewer digits.
  if (const auto time = moment_in(other); time && time->digits < 3) {
    const auto padded = other + (time->digits == 0 ? "." : "") + std::string(3 - time->digits, '0');
    if (one.starts_with(padded)) other = padded;
  }
  if (auto arrival = arrival_of(one, other, shifts_times); arrival.is_own) return arrival;
  const auto moment = moment_in(one);
  const auto found_moment = moment_in(other);
  if (moment && found_moment && is_rounded_up(*moment, *found_moment))
    return {true,
            Limit{"C-JSI-63",
                  Phrase("times keep only as many fractional digits as the target column has")}};
  const auto json = connect::parse_json(one);
  const auto found_json = connect::parse_json(other);
  const bool is_document =
      json && found_json && (json->object() != nullptr || json->array() != nullptr);
  return {is_bytea_of(*sent, *found) || is_bytea_of(*found, *sent) ||
              (is_document && is_same_json(*json, *found_json)),
          {}};
}

std::strong_ordering compare_timestamps(const std::string& one, const std::string& other) {
  const auto first = moment_in(in_common_form(one));
  const auto second = moment_in(in_common_form(other));
  return first && second ? first->micros <=> second->micros : one <=> other;
}

[[gnu::noinline]] Arrival arrival_of(const std::optional<std::string>& sent,
                                     const std::optional<std::string>& found, bool shifts_times) {
  if (sent == found) return {.is_own = true, .limit = {}};
  if (!sent) return {};
  if (!found) {
    if (!is_zero_date(*sent)) return {};
    return {true, Limit{"C-JSO-64", Phrase("the zero date arrives as NULL")}};
  }
  if (has_zero_fraction_added(*sent, *found) || is_counted_from_1970(*sent, *found))
    return {.is_own = true, .limit = {}};
  const auto moment = moment_in(*sent);
  const auto found_moment = moment_in(*found);
  if (moment && found_moment) return compare(*moment, *found_moment, shifts_times);
  if (sent->starts_with("-00:")) {
    const auto without_sign = time_in(std::string_view(*sent).substr(1));
    if (without_sign && found_moment && compare(*without_sign, *found_moment, false).is_own)
      return {true,
              Limit{"C-JSO-64", Phrase("a negative TIME of less than an hour loses its sign")}};
  }
  if (const auto day = day_in(*sent); shifts_times && day && day_in(*found) == *day - 1)
    return {true,
            Limit{"C-JSI-63",
                  Phrase("dates arrive one day early: the sink's db.timezone is behind UTC")}};
  // YEAR travels as the first of January.
  if (sent->size() == 4 && *found == *sent + "-01-01" && number_in(*sent))
    return {true, Limit{"C-JSO-63", Phrase("a YEAR arrives as 1 January of that year")}};
  const auto number = number_in(*sent);
  const auto found_number = number_in(*found);
  if (number && found_number) return compare(*number, *found_number);
  return {};
}

}  // namespace logquake::scenario
