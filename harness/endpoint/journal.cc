#include "harness/endpoint/journal.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "sim/base/format.h"
#include "sim/base/result.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace journal_text {
namespace {

using Kind = JournalEntry::Kind;

constexpr std::string_view title = "logquake journal 1";
constexpr std::array<std::string_view, 6> verbs{"opens",  "sends", "reads",
                                                "closes", "fault", "ends"};
constexpr std::int64_t nanoseconds = 1'000'000'000;

void append_escaped(std::string& line, std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '%'; };
  line.reserve(line.size() + bytes.size() + bytes.size() / 4);
  for (const auto* at = bytes.begin(); at != bytes.end();) {
    const auto* odd = std::find_if_not(at, bytes.end(), is_plain);
    line.append(at, odd);
    if (odd == bytes.end()) break;
    const auto byte = static_cast<unsigned char>(*odd);
    line += {'%', digits[byte >> 4], digits[byte & 15]};
    at = odd + 1;
  }
  // Editors take blanks from the ends of lines.
  if (line.ends_with(' ') && bytes.ends_with(' ')) line.replace(line.size() - 1, 1, "%20");
}

template <class Number>
std::optional<Number> from_hex(std::string_view text) {
  Number number{};
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number, 16);
  return error == std::errc() && end == text.end() ? std::optional(number) : std::nullopt;
}

std::optional<std::string> unescaped(std::string_view text) {
  std::string bytes;
  bytes.reserve(text.size());
  for (auto sign = text.find('%'); sign != std::string_view::npos; sign = text.find('%')) {
    const auto byte = from_hex<unsigned char>(text.substr(sign + 1, 2));
    if (!byte || text.size() < sign + 3) return std::nullopt;
    bytes += text.substr(0, sign);
    bytes += static_cast<char>(*byte);
    text.remove_prefix(sign + 3);
  }
  bytes += text;
  return bytes;
}

std::string_view take_word(std::string_view& line) {
  const auto end = std::min(line.find(' '), line.size());
  const auto word = line.substr(0, end);
  line.remove_prefix(std::min(end + 1, line.size()));
  return word;
}

Error unexpected(std::string_view expected, std::string_view found) {
  constexpr std::size_t shown = 40;
  return {ErrorCode::corrupt,
          format("expected {}, found \"{}\"", expected, found.substr(0, shown))};
}

std::optional<Duration> instant_in(std::string_view word) {
  constexpr std::size_t digits = 9;
  const auto point = std::min(word.find('.'), word.size());
  std::string fraction(word.substr(std::min(point + 1, word.size())));
  if (fraction.size() > digits) return std::nullopt;
  fraction.resize(digits, '0');
  const auto whole = parse_number<std::uint32_t>(word.substr(0, point));
  const auto part = parse_number<std::uint32_t>(fraction);
  if (!whole || !part) return std::nullopt;
  return Duration(*whole * nanoseconds + *part);
}

Result<JournalEntry> entry_in(std::string_view line) {
  JournalEntry entry;
  const auto first = take_word(line);
  const auto at = instant_in(first);
  if (!at) return unexpected("seconds such as 1.25", first);
  entry.at = *at;
  const auto verb = take_word(line);
  const auto* known = std::find(verbs.begin(), verbs.end(), verb);
  if (known == verbs.end()) return unexpected(quoted_list({verbs.begin(), verbs.end()}), verb);
  entry.kind = static_cast<Kind>(known - verbs.begin());
  if (entry.kind < Kind::fault) {
    const auto number = take_word(line);
    if (!read_number(number, entry.connection)) return unexpected("a connection's number", number);
  }
  if (entry.kind == Kind::opens) entry.door = take_word(line);
  const bool has_text = entry.kind != Kind::reads && entry.kind != Kind::closes;
  if (!has_text && !line.empty()) return unexpected("the end of the line", line);
  auto text = unescaped(line);
  if (!text) return unexpected("two hexadecimal digits after each %", line);
  entry.text = std::move(*text);
  return entry;
}

/// What is wrong with the line, or nothing.
std::string take_line(std::string_view line, Journal& journal,
                      const std::function<std::string(const JournalEntry&)>& trouble_with) {
  auto rest = line;
  const auto first = take_word(rest);
  if (first == "seed")
    return read_number(rest, journal.seed) ? "" : unexpected("a seed", rest).message;
  if (first == "clock") {
    const auto seconds = instant_in(rest);
    journal.clock = WallTime(std::chrono::duration_cast<WallTime::duration>(seconds.value_or(0s)));
    return seconds ? "" : unexpected("seconds since 1970", rest).message;
  }
  if (first == "fingerprint") {
    journal.fingerprint = from_hex<std::uint64_t>(rest);
    return journal.fingerprint ? "" : unexpected("16 hexadecimal digits", rest).message;
  }
  auto entry = entry_in(line);
  if (!entry) return entry.error().message;
  if (!journal.entries.empty() && entry->at < journal.entries.back().at)
    return unexpected("a time no earlier than the previous line's", first).message;
  if (!journal.entries.empty() && journal.entries.back().kind == Kind::ends)
    return unexpected("nothing after the end", line).message;
  journal.entries.push_back(std::move(*entry));
  return trouble_with(journal.entries.back());
}

std::string seconds_text(Duration at) {
  return format("{}.{:09}", at.count() / nanoseconds, at.count() % nanoseconds);
}

}  // namespace
}  // namespace journal_text

std::string journal_line(const JournalEntry& entry) {
  using namespace journal_text;
  auto line = format("{} {}", seconds_text(entry.at), verbs[static_cast<std::size_t>(entry.kind)]);
  if (entry.kind < JournalEntry::Kind::fault) line += format(" {}", entry.connection);
  if (!entry.door.empty()) line += " " + entry.door;
  if (!entry.text.empty()) append_escaped(line += ' ', entry.text);
  line += '\n';
  return line;
}

std::string fingerprint_line(std::uint64_t fingerprint) {
  return format("fingerprint {:016x}\n", fingerprint);
}

std::string text_of_journal(const Journal& journal) {
  auto text = format("{}\nseed {}\nclock {}\n", journal_text::title, journal.seed,
                     journal_text::seconds_text(journal.clock.time_since_epoch()));
  for (const auto& entry : journal.entries) text += journal_line(entry);
  if (journal.fingerprint) text += fingerprint_line(*journal.fingerprint);
  return text;
}

Journal read_journal(const PlacedText& text, Problems& problems,
                     const std::function<std::string(const JournalEntry&)>& trouble_with) {
  using namespace journal_text;
  Journal journal;
  const std::string_view all = text.text;
  const auto head = all.substr(0, all.find('\n'));
  if (head != title) {
    text.add_problem(problems, 0, "journal: " + unexpected(format("\"{}\"", title), head).message);
    return journal;
  }
  for (auto begin = head.size() + 1; begin < all.size() && problems.size() < Problems::most;) {
    const auto end = all.find('\n', begin);
    if (end == std::string_view::npos) {
      text.add_notice(problems, begin, "journal: the last line is incomplete and is ignored");
      break;
    }
    const auto line = all.substr(begin, end - begin);
    const bool is_blank = line.empty() || line.starts_with('#');
    if (const auto trouble = is_blank ? "" : take_line(line, journal, trouble_with);
        !trouble.empty())
      text.add_problem(problems, begin, "journal: " + trouble);
    begin = end + 1;
  }
  return journal;
}

}  // namespace logquake::scenario
