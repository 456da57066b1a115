#include "app/service_test/samples/plausible_values.h"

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

}  // namespace logquake::scenario::service_test::samples
