#include "models/connect/transforms/date_pattern.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <span>
#include <utility>

#include "models/connect/data/civil_time.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

constexpr auto month_names =
    std::to_array<std::string_view>({"January", "February", "March", "April", "May", "June", "July",
                                     "August", "September", "October", "November", "December"});
constexpr auto day_names = std::to_array<std::string_view>(
    {"Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"});
constexpr auto half_day_names = std::to_array<std::string_view>({"AM", "PM"});
constexpr std::size_t short_name = 3;

bool is_among(char letter, std::string_view letters) {
  return letters.find(letter) != std::string_view::npos;
}

/// Since 1970, of the first day of a month, which may be the 13th.
std::int64_t first_day(std::int64_t year, std::int64_t month) {
  namespace calendar = std::chrono;
  const auto first =
      calendar::year(static_cast<int>(year)) / calendar::January + calendar::months(month - 1);
  return calendar::sys_days(first / 1).time_since_epoch().count();
}

/// 0 for Sunday.
std::int64_t weekday_of(std::int64_t day) { return ((day + 4) % 7 + 7) % 7; }

/// In America the first week of a year is the one from Sunday to Saturday that has 1 January.
std::int64_t first_week_day(std::int64_t year) {
  return first_day(year, 1) - weekday_of(first_day(year, 1));
}

bool is_number(char letter, std::size_t count) {
  return count > 0 && !is_among(letter, "EazZX") && (!is_among(letter, "ML") || count < short_name);
}

std::string field_text(char letter, std::size_t count, const CivilTime& time) {
  const std::int64_t day = first_day(time.year, time.month) + time.day - 1;
  const int week_year = day >= first_week_day(time.year + 1) ? time.year + 1 : time.year;
  const auto number = [count](std::int64_t value) { return format("{:0{}}", value, count); };
  const auto name = [count](std::string_view whole) {
    return std::string(count > short_name ? whole : whole.substr(0, short_name));
  };
  switch (letter) {
    case 'y':
      return number(count == 2 ? time.year % 100 : time.year);
    case 'Y':
      return number(count == 2 ? week_year % 100 : week_year);
    case 'M':
    case 'L':
      return count < short_name ? number(time.month)
                                : name(month_names.at(static_cast<std::size_t>(time.month - 1)));
    case 'w':
      return number((day - first_week_day(week_year)) / 7 + 1);
    case 'D':
      return number(day - first_day(time.year, 1) + 1);
    case 'd':
      return number(time.day);
    case 'E':
      return name(day_names.at(static_cast<std::size_t>(weekday_of(day))));
    case 'u':
      return number((weekday_of(day) + 6) % 7 + 1);
    case 'a':
      return time.hour < 12 ? "AM" : "PM";
    case 'H':
      return number(time.hour);
    case 'k':
      return number((time.hour + 23) % 24 + 1);
    case 'K':
      return number(time.hour % 12);
    case 'h':
      return number((time.hour + 11) % 12 + 1);
    case 'm':
      return number(time.minute);
    case 's':
      return number(time.second);
    case 'S':
      return number(time.nanos / 1'000'000);
    case 'z':
      return count > short_name ? "Coordinated Universal Time" : "UTC";
    default:
      return letter == 'Z' ? "+0000" : "Z";
  }
}

}  // namespace

/// Takes the parts of a pattern off the front of a text.
class DatePattern::Reading {
 public:
  explicit Reading(std::string_view text) : rest_(text) {}

  /// Before another number a number has no more digits than letters.
  bool take(const Part& part, bool is_before_number) {
    if (part.count == 0) return take_text(std::string_view(&part.letter, 1));
    while (take_text(" ") || take_text("\t")) {
    }
    if (is_among(part.letter, "zZX")) return take_zone(part);
    if (part.letter == 'E') return take_name(day_names, 'E', 0);
    if (part.letter == 'a') return take_name(half_day_names, 'a', 0);
    const char letter = part.letter == 'L' ? 'M' : part.letter;
    if (!is_number(letter, part.count)) return take_name(month_names, 'M', 1);
    const auto before = rest_.size();
    auto number = take_number(1, is_before_number ? part.count : longest_number);
    if (!number) return false;
    if (is_among(letter, "yY") && part.count <= 2 && before - rest_.size() == 2)
      *number += *number < century_turn ? 2000 : 1900;
    fields_[letter] = *number;
    return true;
  }

  std::optional<std::int64_t> instant() const {
    constexpr std::int64_t last_year = 9'999;  // chosen: the last of SQL
    if (field('y', 0) > last_year || field('Y', 0) > last_year || field('M', 0) > last_year)
      return std::nullopt;
    std::int64_t day = first_day(field('y', 1970), field('M', 1)) + field('d', 1) - 1;
    if (fields_.contains('D')) day = first_day(field('y', 1970), 1) + field('D', 1) - 1;
    // With a year of weeks neither month nor day counts.
    if (fields_.contains('Y')) day = first_week_day(field('Y', 0)) + (field('w', 1) - 1) * 7;
    std::int64_t hour = field('K', field('h', 0) == 12 ? 0 : field('h', 0)) + 12 * field('a', 0);
    hour = field('H', field('k', 0) == 24 ? 0 : field('k', hour));
    const std::int64_t seconds = (hour * 60 + field('m', 0) - zone_minutes_) * 60 + field('s', 0);
    return java_milliseconds(day * day_milliseconds) + seconds * 1000 + field('S', 0);
  }

 private:
  static constexpr std::size_t longest_number = 9;
  static constexpr std::int64_t century_turn =
      44;  // Java's: 20 years after now, which is 2024 here

  std::int64_t field(char letter, std::int64_t fallback) const {
    const auto found = fields_.find(letter);
    return found == fields_.end() ? fallback : found->second;
  }
  bool take_text(std::string_view text) {
    if (!rest_.starts_with(text)) return false;
    rest_.remove_prefix(text.size());
    return true;
  }
  std::optional<std::int64_t> take_number(std::size_t least, std::size_t most) {
    std::size_t size = 0;
    while (size < most && size < rest_.size() && is_digit(rest_[size])) ++size;
    if (size < least) return std::nullopt;
    const auto number = parse_number<std::int64_t>(rest_.substr(0, size));
    rest_.remove_prefix(size);
    return number;
  }
  bool take_name(std::span<const std::string_view> names, char letter, std::int64_t first) {
    for (std::size_t at = 0; at < names.size(); ++at) {
      for (const auto name : {names[at], names[at].substr(0, short_name)}) {
        if (lower_case(rest_.substr(0, name.size())) != lower_case(name)) continue;
        rest_.remove_prefix(name.size());
        fields_[letter] = first + static_cast<std::int64_t>(at);
        return true;
      }
    }
    return false;
  }
  bool take_zone(const Part& part) {
    const bool is_iso = part.letter == 'X';
    if (take_text(is_iso ? "Z" : "UTC")) return true;
    const bool is_named = !is_iso && take_text("GMT");
    const bool is_west = take_text("-");
    if (!is_west && !take_text("+")) return is_named;
    const auto hours = take_number(is_named ? 1 : 2, 2);
    if ((is_named || (is_iso && part.count == 3)) && !take_text(":")) return false;
    const auto minutes = is_iso && part.count == 1 ? 0 : take_number(2, 2);
    if (!hours || !minutes) return false;
    zone_minutes_ = (*hours * 60 + *minutes) * (is_west ? -1 : 1);
    return true;
  }

  std::string_view rest_;
  std::map<char, std::int64_t> fields_;
  std::int64_t zone_minutes_ = 0;
};

Result<DatePattern> DatePattern::parse(std::string_view pattern) {
  DatePattern made;
  bool is_quoted = false;
  for (std::size_t at = 0; at < pattern.size(); ++at) {
    const char letter = pattern[at];
    if (pattern.substr(at).starts_with("''")) {
      made.parts_.push_back({pattern[at++], 0});
    } else if (letter == '\'') {
      is_quoted = !is_quoted;
    } else if (is_quoted || !is_letter(letter)) {
      made.parts_.push_back({letter, 0});
    } else if (!is_among(letter, "GyYMLwWDdFEuaHkKhmsSzZX")) {
      return Error{ErrorCode::illegal_argument, format("Illegal pattern character '{}'", letter)};
    } else if (at > 0 && pattern[at - 1] == letter) {
      ++made.parts_.back().count;
    } else {
      made.parts_.push_back({letter, 1});
    }
  }
  if (is_quoted) return Error{ErrorCode::illegal_argument, "Unterminated quote"};
  return made;
}

ConfigKey DatePattern::setting(std::string name, std::string fallback) {
  ConfigKey made = key(std::move(name), ConfigType::string, std::move(fallback));
  made.expected = "a pattern such as yyyy-MM-dd HH:mm:ss";
  made.limits.emplace_back([](const std::string& text) -> std::optional<std::string> {
    const auto pattern = parse(text);
    const auto is_left_out = [](const Part& part) {
      return part.count > 0 && is_among(part.letter, "GWF");
    };
    if (!pattern || std::ranges::none_of(pattern->parts_, is_left_out)) return std::nullopt;
    return "Not modelled by this simulation: the letters G, W and F";
  });
  return made;
}

std::string DatePattern::write(std::int64_t instant) const {
  const CivilTime time = civil_of_milliseconds(instant);
  std::string text;
  for (const auto& [letter, count] : parts_)
    text += count == 0 ? std::string(1, letter) : field_text(letter, count, time);
  return text;
}

std::optional<std::int64_t> DatePattern::read(std::string_view text) const {
  Reading reading(text);
  for (std::size_t at = 0; at < parts_.size(); ++at) {
    const bool is_before_number =
        at + 1 < parts_.size() && is_number(parts_[at + 1].letter, parts_[at + 1].count);
    if (!reading.take(parts_[at], is_before_number)) return std::nullopt;
  }
  return reading.instant();
}

}  // namespace logquake::connect
