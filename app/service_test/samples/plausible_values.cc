#include "app/service_test/samples/plausible_values.h"

#include <algorithm>
#include <initializer_list>

#include "app/service_test/samples/example_file.h"
#include "sim/base/ascii.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::samples {

namespace {

/// "customerId" and "customer_id" are both "customer id".
std::string words_of_name(std::string_view name) {
  std::string words;
  for (std::size_t at = 0; at < name.size(); ++at) {
    if (at > 0 && is_upper(name[at]) && is_lower(name[at - 1])) words += ' ';
    words += is_letter(name[at]) || is_digit(name[at]) ? to_lower(name[at]) : ' ';
  }
  return words;
}

std::string character_matching(const std::string& atom) {
  const auto regex = Regex::parse(atom);
  std::string candidates = "aA1";
  for (char c = ' '; c <= '~'; ++c) candidates += c;
  for (const char c : candidates) {
    if (regex && regex->matches({&c, 1})) return {c};
  }
  return "";
}

/// Takes the first branch of each alternative, and `repeats` for each "+" and "*".
std::string pattern_instance(const std::string& pattern, std::size_t repeats) {
  constexpr std::size_t longest = 1000;
  struct Group {
    std::string text{};
    bool is_done = false;
  };
  std::vector<Group> open(1);
  for (const auto& token : all_matches(
           pattern,
           R"((\((?:\?[:=!])?|\[(?:\\.|[^\]])*\]|\\p\{\w+\}|\\.|.)([*+?]|\{(\d+),?\d*\})?)")) {
    const auto& atom = token.groups[1];
    const auto& quantifier = token.groups[2];
    std::string piece;
    if (atom[0] == '(') {
      open.push_back({"", atom == "(?=" || atom == "(?!"});
    } else if (atom == "|") {
      open.back().is_done = true;
    } else if (atom == ")" && open.size() > 1) {
      piece = open.back().text;
      open.pop_back();
    } else {
      piece = character_matching(atom);
    }
    auto count = parse_number<std::size_t>(token.groups[3])
                     .value_or(quantifier == "+" || quantifier == "*" ? repeats : 1);
    for (auto& group = open.back();
         count > 0 && !group.is_done && !piece.empty() && group.text.size() < longest; --count)
      group.text += piece;
  }
  return open.front().text;
}

}  // namespace

std::optional<std::string> text_for_name(std::string_view name) {
  const auto words = words_of_name(name);
  for (const auto& [pattern, value] : std::initializer_list<std::pair<std::string, const char*>>{
           {"e?mail", "alice@example.com"},
           {R"(password\d?|passwd|pwd)", "SamplePass1!"},
           {R"([ug]uid\d?|uuidgen|idempotency)", "3f2b8c1e-5d4a-4b6f-9a7c-1e2d3c4b5a69"},
           {"ids?$", "1"},
           {"user ?name|login", "alice123"},
           {"birth(day|date)?|dob", "1990-01-15"},
           {"date ?time|timestamp|at$", "2030-01-15T10:00:00Z"},
           {"date", "2030-01-15"},
           {"time", "10:00:00"},
           {"duration", "PT1H"},
           {"ur[il]|link|website", "https://example.com/sample"},
           {"host(name)?|domain", "example.com"},
           {"ip|ipv4", "192.0.2.1"},
           {"ipv6", "2001:db8::1"},
           {"byte|base64", "c2FtcGxl"},
           {"phone|mobile", "+12025550123"},
           {"currency", "USD"},
           {"country", "US"},
           {"language|locale", "en"},
           {"zip|postal|zipcode", "10001"},
           {"card number", "4111111111111111"},
           {"price|amount|total|decimal|int32|int64", "10"},
           {"name", "Alice"}}) {
    if (has_match(words, "\\b(" + pattern + ")\\b")) return value;
  }
  return std::nullopt;
}

std::int64_t number_for_name(std::string_view name) {
  const auto words = words_of_name(name);
  if (has_match(words, R"(\bid$)")) return 1;
  if (has_match(words, R"(\bage\b)")) return 30;
  if (has_match(words, R"(\byear\b)")) return 2024;
  if (has_match(words, "stock|balance")) return 1000;
  return has_match(words, "price|amount|total|cost") ? 10 : 1;
}

std::string text_matching(const std::string& pattern, const std::string& wanted,
                          std::size_t min_length) {
  const auto regex = Regex::parse(pattern);
  if (pattern.empty() || !regex || regex->matches(wanted)) return wanted;
  for (const auto& text : {replaced(wanted, "!", ""), upper_case(wanted), lower_case(wanted),
                           pattern_instance(pattern, 1), pattern_instance(pattern, min_length)}) {
    if (text.size() >= min_length && regex->matches(text)) return text;
  }
  return wanted;
}

}  // namespace logquake::scenario::service_test::samples
