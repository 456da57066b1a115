#include "models/scheduling/cron.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scheduling {
namespace {

struct CronField {
  std::string_view name;
  int least;
  int most;
  std::string_view words;  // of three letters each, numbered from 1
};

constexpr std::array<CronField, 6> cron_fields{
    {{"second", 0, 59, ""},
     {"minute", 0, 59, ""},
     {"hour", 0, 23, ""},
     {"day", 1, 31, ""},
     {"month", 1, 12, "janfebmaraprmayjunjulaugsepoctnovdec"},
     {"weekday", 0, 7, "montuewedthufrisatsun"}}};
constexpr auto cron_macros =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"@hourly", "0 0 * * * *"},
                                                                  {"@daily", "0 0 0 * * *"},
                                                                  {"@midnight", "0 0 0 * * *"},
                                                                  {"@weekly", "0 0 0 * * 0"},
                                                                  {"@monthly", "0 0 0 1 * *"},
                                                                  {"@annually", "0 0 0 1 1 *"},
                                                                  {"@yearly", "0 0 0 1 1 *"}});
constexpr std::int64_t seconds_a_day = 86'400;
constexpr std::int64_t calendar_cycle = 28 * 366;  // days in which every date has had every weekday

std::vector<std::string_view> split_at(std::string_view text, char between) {
  std::vector<std::string_view> parts;
  for (std::size_t from = 0; from <= text.size(); from += parts.back().size() + 1)
    parts.push_back(text.substr(from, text.find(between, from) - from));
  return parts;
}

std::optional<int> value_in(const CronField& field, std::string_view text) {
  const auto word = text.size() == 3 ? field.words.find(lower_case(text)) : std::string_view::npos;
  if (word != std::string_view::npos && word % 3 == 0) return 1 + static_cast<int>(word / 3);
  const auto number = parse_number<int>(text);
  return number >= field.least && number <= field.most ? number : std::nullopt;
}

std::optional<std::uint64_t> bits_of(const CronField& field, std::string_view text) {
  std::uint64_t bits = 0;
  for (const auto part : split_at(text, ',')) {
    const auto stepped = split_at(part, '/');
    const auto range = split_at(stepped.front(), '-');
    const bool is_all = stepped.front() == "*" || stepped.front() == "?";
    const auto step = stepped.size() == 1 ? 1 : parse_number<int>(stepped.back());
    auto from = is_all ? field.least : value_in(field, range.front());
    // Spring's week runs from Monday, 1, to Sunday, 7, which is 0 at the start of a range.
    if (field.name == "weekday" && is_all) from = 1;
    if (field.name == "weekday" && range.size() == 2 && from == 7) from = 0;
    const bool is_open = is_all || (range.size() == 1 && stepped.size() == 2);
    const auto to = is_open ? field.most : value_in(field, range.back());
    if (stepped.size() > 2 || range.size() > 2 || !from || !to || *to < *from || step < 1)
      return std::nullopt;
    for (std::int64_t value = *from; value <= *to; value += *step)
      bits |= std::uint64_t{1} << value;
  }
  return bits;
}

bool has_bit(std::uint64_t bits, std::int64_t value) { return ((bits >> value) & 1U) != 0; }

}  // namespace

Result<Cron> Cron::parse(std::string_view text) {
  for (const auto& [name, meaning] : cron_macros) {
    if (lower_case(text) == name) text = meaning;
  }
  auto parts = split_at(text, ' ');
  std::erase(parts, "");
  if (parts.size() != cron_fields.size()) {
    return Error{ErrorCode::invalid_argument,
                 format("Cron expression must consist of 6 fields (found {} in \"{}\")",
                        parts.size(), text)};
  }
  Cron cron;
  for (std::size_t at = 0; at < parts.size(); ++at) {
    const auto& field = cron_fields.at(at);
    const auto bits = bits_of(field, parts[at]);
    if (!bits) {
      return Error{ErrorCode::invalid_argument,
                   format("the {}: expected *, or numbers and ranges from {} to {}, found \"{}\"",
                          field.name, field.least, field.most, parts[at])};
    }
    cron.fields_.at(at) = *bits;
  }
  for (std::int64_t day = 0; day < calendar_cycle; ++day) {
    if (cron.has_day(day)) return cron;
  }
  return Error{ErrorCode::invalid_argument, format("\"{}\" names a day that never comes", text)};
}

bool Cron::has_day(std::int64_t day) const {
  const std::chrono::sys_days days{std::chrono::days(day)};
  const std::chrono::year_month_day date(days);
  const std::chrono::weekday weekday(days);
  return has_bit(fields_[3], static_cast<unsigned>(date.day())) &&
         has_bit(fields_[4], static_cast<unsigned>(date.month())) &&
         (has_bit(fields_[5], weekday.c_encoding()) || has_bit(fields_[5], weekday.iso_encoding()));
}

std::int64_t Cron::next(std::int64_t time) const {
  for (std::int64_t second = time / 1000 + 1;;) {
    const auto skip_to_next = [&second](std::int64_t unit) { second += unit - second % unit; };
    if (!has_day(second / seconds_a_day)) {
      skip_to_next(seconds_a_day);
    } else if (!has_bit(fields_[2], second / 3600 % 24)) {
      skip_to_next(3600);
    } else if (!has_bit(fields_[1], second / 60 % 60)) {
      skip_to_next(60);
    } else if (!has_bit(fields_[0], second % 60)) {
      ++second;
    } else {
      return second * 1000;
    }
  }
}

}  // namespace logquake::scheduling
