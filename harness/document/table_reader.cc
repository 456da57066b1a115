#include "harness/document/table_reader.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "reports/secrets/secret_scan.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

Phrase range_phrase(std::int64_t low, std::int64_t high) {
  if (high == std::numeric_limits<std::int64_t>::max()) {
    if (low == std::numeric_limits<std::int64_t>::min()) return Phrase("a whole number");
    return Phrase("a whole number of at least {}", low);
  }
  return Phrase("a whole number from {} to {}", low, high);
}

Phrase what_is(const Value& found) {
  if (found.is(Value::Kind::list)) return Phrase("a list");
  return found.is(Value::Kind::table) ? Phrase("a table") : Phrase(found_phrase(found));
}

/// "2min" and "1 second" say as clearly what they mean as "2m" and "1s".
std::string with_short_unit(std::string_view text) {
  struct Unit {
    std::string_view shorter;
    std::vector<std::string_view> names;
  };
  static const std::vector<Unit> units{
      {"ns", {"nanosecond", "nanoseconds"}},
      {"us", {"\u00b5s", "\u03bcs", "microsecond", "microseconds"}},
      {"ms", {"msec", "msecs", "millis", "millisecond", "milliseconds"}},
      {"s", {"sec", "secs", "second", "seconds"}},
      {"m", {"min", "mins", "minute", "minutes"}},
      {"h", {"hr", "hrs", "hour", "hours"}}};
  const auto end = std::min(text.find_first_not_of("0123456789."), text.size());
  const auto name = trimmed_value(text.substr(end));
  for (const auto& unit : units) {
    if (std::find(unit.names.begin(), unit.names.end(), name) != unit.names.end())
      return format("{}{}", text.substr(0, end), unit.shorter);
  }
  return format("{}{}", text.substr(0, end), name);
}

/// Durations of a scenario may be negative where a clock steps backward.
Result<Duration> parse_signed_duration(std::string_view text) {
  if (!text.starts_with('-')) return parse_duration(with_short_unit(text));
  auto parsed = parse_duration(with_short_unit(text.substr(1)));
  if (!parsed) return parsed;
  return -*parsed;
}

/// Whether the text has a duration's form and is only too long to be counted: "99999999h".
bool is_beyond_counting(std::string_view text) {
  const auto unit = text.find_first_not_of("0123456789");
  return unit != 0 && unit != std::string_view::npos &&
         parse_duration(format("1{}", text.substr(unit))).ok();
}

/// The text in quotes, where without them it would be the number that was asked for.
Phrase unquoted_hint(const Value& found, std::int64_t low, std::int64_t high) {
  if (!found.is(Value::Kind::text)) return {};
  const auto text = trimmed_value(found.text());
  const auto number = parse_number<std::int64_t>(text);
  if (!number || *number < low || *number > high) return {};
  return Phrase("; write it without quotes: {}", *number);
}

/// What follows a table's head in TOML belongs to that table, which surprises people.
bool belongs_at_the_top(const Value::Entry& entry) {
  constexpr std::array keys{std::string_view("length"),   std::string_view("settle"),
                            std::string_view("strategy"), std::string_view("max-events"),
                            std::string_view("defects"),  std::string_view("allow-dead-links")};
  return std::find(keys.begin(), keys.end(), entry.key) != keys.end();
}

const TextSource::Mark& mark_before(const TextSource& source, std::size_t offset) {
  const auto after =
      std::upper_bound(source.marks.begin() + 1, source.marks.end(), offset,
                       [](std::size_t wanted, const auto& mark) { return wanted < mark.offset; });
  return *(after - 1);
}

}  // namespace

std::string PlacedText::file_at(std::size_t offset) const {
  if (source == nullptr) return {};
  const auto own = source->marks.empty() ? std::string() : mark_before(*source, offset).file;
  return own.empty() ? source->file : own;
}

Place PlacedText::place_at(std::size_t offset) const {
  if (source == nullptr || source->marks.empty()) return place_in(text, offset, place);
  const auto& mark = mark_before(*source, offset);
  const std::string_view rest = std::string_view(text).substr(std::min(mark.offset, text.size()));
  return place_in(rest, offset - std::min(offset, mark.offset), mark.place);
}

std::size_t PlacedText::offset_of(int line, int column) const {
  std::size_t offset = 0;
  for (int passed = 1; passed < line && offset < text.size(); ++passed)
    offset = std::min(text.find('\n', offset), text.size() - 1) + 1;
  return std::min(offset + static_cast<std::size_t>(std::max(column, 1) - 1), text.size());
}

void PlacedText::add_problem(Problems& problems, std::size_t offset, const Phrase& message,
                             ProblemCause cause) const {
  const auto file = file_at(offset);
  problems.add_in(file.empty() ? problems.file() : file, place_at(offset), message,
                  std::move(cause));
}

void PlacedText::add_notice(Problems& problems, std::size_t offset, const std::string& message,
                            ProblemCause cause) const {
  const auto file = file_at(offset);
  problems.notice_in(file.empty() ? problems.file() : file, place_at(offset), message,
                     std::move(cause));
}

PlacedText placed(const Value& text) { return {text.text(), text.text_place, text.text_source}; }

TableReader::TableReader(TableReader&& other) noexcept
    : table_(std::exchange(other.table_, nullptr)),
      path_(std::move(other.path_)),
      problems_(other.problems_),
      known_(std::move(other.known_)) {}

std::vector<std::string> TableReader::keys() const {
  std::vector<std::string> keys;
  for (const auto& entry : table_->entries()) keys.push_back(entry.key);
  return keys;
}

const Value* TableReader::value(std::string_view key) {
  know(key);
  return table_->find(key);
}

const Value* TableReader::look_up(std::string_view key, const Phrase& expected, Value::Kind kind) {
  const auto* found = value(key);
  if (found == nullptr || found->is(kind)) return found;
  // A password such as 1234 is no text, so nothing else would hide it.
  if (kind == Value::Kind::text && report::is_secret_name(path_of(key))) {
    fail(key, Phrase("expected {}, found a value without quotes", expected));
  } else {
    fail_expected(key, expected);
  }
  return nullptr;
}

std::string TableReader::text(std::string_view key, std::string_view otherwise) {
  return optional_text(key).value_or(std::string(otherwise));
}

std::optional<std::string> TableReader::optional_text(std::string_view key) {
  const auto* found = look_up(key, Phrase("a text in quotes"), Value::Kind::text);
  if (found == nullptr) return std::nullopt;
  return found->text();
}

std::string TableReader::required_text(std::string_view key) {
  if (value(key) == nullptr) fail(key, Phrase("missing; expected a text"));
  return text(key);
}

PlacedText TableReader::placed_text(std::string_view key) {
  const auto* found = look_up(key, Phrase("a text in quotes"), Value::Kind::text);
  if (found == nullptr) return {{}, place(), nullptr};
  return placed(*found);
}

std::string TableReader::choice(std::string_view key, const std::vector<std::string>& choices,
                                std::string_view otherwise) {
  // `version = 4.3` without quotes is a number to TOML.
  if (const auto* number = value(key); number != nullptr && number->is(Value::Kind::real)) {
    for (const auto& each : choices) {
      if (each.find('.') != std::string::npos &&
          std::strtod(each.c_str(), nullptr) == std::strtod(number->text().c_str(), nullptr))
        return each;
    }
    // The parser spells 4.2 with 17 digits.
    auto shortest = format("{}", std::strtod(number->text().c_str(), nullptr));
    if (number->text() == shortest + ".0") shortest = number->text();
    fail(key, Phrase("unknown value {}; expected one of {}", shortest, quoted_list(choices)));
    return std::string(otherwise);
  }
  const auto found = optional_text(key);
  if (!found) return std::string(otherwise);
  if (std::find(choices.begin(), choices.end(), *found) != choices.end()) return *found;
  fail(key, Phrase("unknown value {}{}", what_is(*table_->find(key)), suggested(*found, choices)));
  return std::string(otherwise);
}

std::int64_t TableReader::integer(std::string_view key, std::int64_t otherwise, std::int64_t low,
                                  std::int64_t high) {
  return optional_integer(key, low, high).value_or(otherwise);
}

std::optional<std::int64_t> TableReader::optional_integer(std::string_view key, std::int64_t low,
                                                          std::int64_t high) {
  const auto expected = range_phrase(low, high);
  const auto* found = value(key);
  if (found == nullptr) return std::nullopt;
  const bool is_whole = found->is(Value::Kind::integer);
  if (is_whole && found->integer() >= low && found->integer() <= high) return found->integer();
  fail(key, Phrase("expected {}, found {}{}", expected, what_is(*found),
                   unquoted_hint(*found, low, high)));
  return std::nullopt;
}

bool TableReader::boolean(std::string_view key, bool otherwise) {
  const auto* found = value(key);
  if (found == nullptr) return otherwise;
  if (found->is(Value::Kind::boolean)) return found->boolean();
  // In quotes and in capitals, as other formats and languages have it.
  if (found->is(Value::Kind::text)) {
    const auto text = trimmed_value(found->text());
    if (text == "true" || text == "True" || text == "TRUE") return true;
    if (text == "false" || text == "False" || text == "FALSE") return false;
  }
  fail_expected(key, Phrase("true or false"));
  return otherwise;
}

Duration TableReader::duration(std::string_view key, Duration otherwise, Duration low) {
  return optional_duration(key, low).value_or(otherwise);
}

std::optional<Duration> TableReader::optional_duration(std::string_view key, Duration low) {
  const auto expected = Phrase("a duration such as \"250ms\", \"30s\" or \"5m\"");
  const auto* found = value(key);
  if (found == nullptr) return std::nullopt;
  if (found->is(Value::Kind::integer) && found->integer() > 0) {
    fail(key, Phrase("expected {}, found {}; write \"{}s\" if seconds are meant", expected,
                     found->integer(), found->integer()));
    return std::nullopt;
  }
  if (!found->is(Value::Kind::text)) {
    fail_expected(key, expected);
    return std::nullopt;
  }
  const auto text = trimmed_value(found->text());
  const auto parsed = parse_signed_duration(text);
  if (!parsed && is_beyond_counting(text)) {
    fail(key, Phrase("expected at most \"{}h\", found {}", Duration::max() / 1h, what_is(*found)));
    return std::nullopt;
  }
  if (!parsed) {
    const bool lacks_unit = !text.empty() && text.find_first_not_of("0123456789") == text.npos;
    fail(key, Phrase("expected {}, found {}{}", expected, what_is(*found),
                     lacks_unit ? Phrase("; write \"{}s\" if seconds are meant", text) : Phrase()));
    return std::nullopt;
  }
  if (*parsed >= low) return *parsed;
  fail_expected(key, Phrase("a duration of at least \"{}\"", logquake::to_text(low)));
  return std::nullopt;
}

Ratio TableReader::ratio(std::string_view key, Ratio otherwise) {
  const auto expected = Phrase("a ratio from \"0\" to \"1\" such as \"1/4\"");
  const auto* found = value(key);
  if (found == nullptr) return otherwise;
  if (found->is(Value::Kind::integer) && (found->integer() == 0 || found->integer() == 1)) {
    return Ratio{static_cast<std::uint32_t>(found->integer()), 1};
  }
  if (found->is(Value::Kind::text)) {
    const auto parsed = parse_ratio(trimmed_value(found->text()));
    if (parsed && *parsed <= Ratio{1, 1}) return *parsed;
  }
  fail_expected(key, expected);
  return otherwise;
}

std::vector<std::string> TableReader::texts(std::string_view key) {
  std::vector<std::string> texts;
  const auto* found = value(key);
  if (found == nullptr) return texts;
  if (found->is(Value::Kind::text)) {
    for (std::string_view rest = found->text(); !rest.empty();) {
      const auto comma = std::min(rest.find(','), rest.size());
      if (const auto part = trimmed_value(rest.substr(0, comma)); !part.empty())
        texts.emplace_back(part);
      rest.remove_prefix(std::min(comma + 1, rest.size()));
    }
    return texts;
  }
  const bool all_texts =
      found->is(Value::Kind::list) &&
      std::all_of(found->elements().begin(), found->elements().end(),
                  [](const Value& element) { return element.is(Value::Kind::text); });
  if (!all_texts) {
    fail_expected(key, Phrase("a list of texts such as [\"a\", \"b\"]"));
    return texts;
  }
  for (const auto& element : found->elements()) texts.push_back(element.text());
  return texts;
}

std::optional<TableReader> TableReader::table(std::string_view key) {
  const auto* found = look_up(key, Phrase("a table, [{}]", path_of(key)), Value::Kind::table);
  if (found == nullptr) return std::nullopt;
  return std::optional<TableReader>(std::in_place, *found, path_of(key), *problems_);
}

std::vector<TableReader> TableReader::tables(std::string_view key) {
  std::vector<TableReader> readers;
  const auto expected = Phrase("a list of tables, [[{}]]", path_of(key));
  const auto* found = look_up(key, expected, Value::Kind::list);
  if (found == nullptr) return readers;
  readers.reserve(found->elements().size());
  for (std::size_t index = 0; index < found->elements().size(); ++index) {
    const auto& element = found->elements()[index];
    if (!element.is(Value::Kind::table)) {
      fail_expected(key, expected);
      break;
    }
    readers.emplace_back(element, format("{}.{}", path_of(key), index), *problems_);
  }
  return readers;
}

const Value& TableReader::everything() {
  for (const auto& entry : table_->entries()) know(entry.key);
  return *table_;
}

Place TableReader::place_of(std::string_view key) const {
  const auto* found = table_->find(key);
  return found == nullptr ? table_->place : found->place;
}

std::string TableReader::path_of(std::string_view key) const {
  return path_.empty() ? std::string(key) : format("{}.{}", path_, key);
}

void TableReader::fail(std::string_view key, const Phrase& message, ProblemCause cause) {
  problems_->add(place_of(key), Phrase("{}: {}", path_of(key), message), std::move(cause));
}

void TableReader::fail_expected(std::string_view key, const Phrase& expected) {
  const auto* found = table_->find(key);
  fail(key, Phrase("expected {}, found {}", expected,
                   found == nullptr ? Phrase("nothing") : what_is(*found)));
}

void TableReader::finish() {
  constexpr std::size_t most_listed_keys = 28;
  if (table_ == nullptr) return;
  const std::vector<std::string> known(known_.begin(), known_.end());
  for (const auto& entry : table_->entries()) {
    if (known_.contains(entry.key)) continue;
    const bool is_misplaced = !path_.empty() && belongs_at_the_top(entry);
    problems_->add(
        entry.place,
        Phrase("{}: unknown key{}", path_of(entry.key),
               is_misplaced
                   ? Phrase("; write {} at the top of the file, above the first [table]", entry.key)
                   : suggested(entry.key, known, most_listed_keys)));
  }
  table_ = nullptr;
}

}  // namespace logquake::scenario
