#include "reports/secrets/hidden_passwords.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "reports/secrets/secret_scan.h"
#include "reports/secrets/string_literal.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

std::string numbered_mask(std::size_t length, std::size_t number) {
  const auto digits = number == 1 ? std::string() : std::to_string(number);
  return std::string(std::max(length, digits.size() + 1) - digits.size(), '*') + digits;
}

bool is_ordinary_word(std::string_view secret) {
  constexpr std::size_t shortest_distinct = 6;  // chosen: shorter ones occur by chance
  constexpr std::size_t longest_word = 11;      // "replication"
  if (secret.size() < shortest_distinct) return true;
  return secret.size() <= longest_word &&
         (std::ranges::all_of(secret, is_digit) || std::ranges::all_of(secret, is_upper) ||
          (is_letter(secret.front()) && std::ranges::all_of(secret.substr(1), is_lower)));
}

std::size_t byte_pair(const char* bytes) {
  return std::size_t{static_cast<unsigned char>(bytes[0])} << 8U |
         static_cast<unsigned char>(bytes[1]);
}

/// As facts show fields of bytes.
std::string hex_spelling(std::string_view text) {
  std::string digits;
  for (const char c : text) digits += format("{:02x}", static_cast<unsigned char>(c));
  return digits;
}

}  // namespace

Secrets::Secrets(const std::vector<std::string_view>& texts) {
  // Chosen: more than any configuration has. The rows of a dump may have a "token" each.
  constexpr std::size_t most_uncertain = 1000;
  // Masks take a number too, so that a run with stars numbers the other secrets as before.
  std::set<std::string> seen;
  for (const auto text : texts) {
    std::size_t uncertain = 0;
    for (const auto& span : find_secrets(text)) {
      if (!span.is_certain && ++uncertain > most_uncertain) continue;
      const auto& secret = span.value;
      seen.insert(secret);
      if (is_mask(secret)) continue;
      const auto& mask =
          masks_.emplace(secret, numbered_mask(secret.size(), seen.size())).first->second;
      if (is_ordinary_word(secret)) continue;
      const std::string written(text.substr(span.begin, span.end - span.begin));
      for (const auto& spelling : {secret, written, json_escaped(secret),
                                   json_escaped(json_escaped(secret)), hex_spelling(secret)})
        hide_everywhere(spelling, mask);
    }
  }
  for (const auto text : texts) keep_names_visible(text);
}

void Secrets::hide_everywhere(const std::string& spelling, const std::string& mask) {
  spellings_.emplace(spelling, mask);
  lengths_.insert(spelling.size());
  beginnings_.set(byte_pair(spelling.data()));
}

const Secrets::Masks::value_type* Secrets::spelling_at(std::string_view text,
                                                       std::size_t at) const {
  if (at + 1 >= text.size() || !beginnings_[byte_pair(text.data() + at)]) return nullptr;
  for (const auto length : lengths_) {
    if (const auto found = spellings_.find(text.substr(at, length)); found != spellings_.end())
      return &*found;
  }
  return nullptr;
}

// The password of the user "connect_user" is often "connect_user".
void Secrets::keep_names_visible(std::string_view text) {
  constexpr auto naming = std::to_array<std::string_view>(
      {"user", "username", "name", "database", "host", "hostname", "topic", "topics", "table"});
  if (spellings_.empty()) return;
  const auto spans = find_secrets(text);
  auto span = spans.begin();
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (span != spans.end() && span->begin == at) {
      at = span++->end - 1;
    } else if (const auto* found = spelling_at(text, at)) {
      if (std::ranges::find(naming, word_before(text, at, "=:\"'`\\")) != naming.end())
        spellings_.erase(spellings_.find(found->first));
    }
  }
}

std::string Secrets::hide(std::string_view text) const { return hide(text, Mode::output); }
std::string Secrets::hide_known(std::string_view text) const { return hide(text, Mode::known); }
std::string Secrets::hide_in_file(std::string_view text) const { return hide(text, Mode::file); }

std::string Secrets::hide(std::string_view text, Mode mode) const {
  auto spans = find_secrets(text);
  std::erase_if(spans, [&](const SecretSpan& each) {
    return !masks_.contains(each.value) &&
           (is_mask(each.value) || (!each.is_certain && mode != Mode::file) || mode == Mode::known);
  });
  if (spans.empty() && spellings_.empty()) return std::string(text);
  std::string out;
  std::size_t done = 0;
  const auto replace = [&](std::size_t begin, std::size_t end, const std::string& mask) {
    if (end <= done) return;
    if (begin >= done) out.append(text.substr(done, begin - done)).append(mask);
    done = end;
  };
  std::size_t next = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    // Tested here too, which saves a call for nearly every byte of a report.
    const bool may_begin =
        at >= done && at + 1 < text.size() && beginnings_[byte_pair(text.data() + at)];
    const auto* spelling = may_begin ? spelling_at(text, at) : nullptr;
    const auto* span = next < spans.size() && spans[next].begin == at ? &spans[next++] : nullptr;
    if (spelling != nullptr && (span == nullptr || at + spelling->first.size() > span->end)) {
      replace(at, at + spelling->first.size(), spelling->second);
    } else if (span != nullptr) {
      const auto known = masks_.find(span->value);
      const auto mask =
          known != masks_.end() ? known->second : std::string(span->value.size(), '*');
      replace(at, span->end,
              mode == Mode::file && span->is_plain_yaml ? format("'{}'", mask) : mask);
    }
  }
  out.append(text.substr(done));
  return out;
}

std::string Secrets::hide_in_json(std::string_view json) const {
  std::string out;
  std::size_t done = 0;
  std::string_view previous;
  for (auto quote = json.find('"'); quote != std::string_view::npos;) {
    auto end = quote + 1;
    while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2 : 1;
    if (end >= json.size()) break;
    const auto literal = json.substr(quote + 1, end - quote - 1);
    const bool is_key = json.substr(end + 1).starts_with(':');
    if (!is_key) {
      const auto text = literal.find('\\') == std::string_view::npos ? std::string(literal)
                                                                     : unescape(literal).text;
      const auto known = masks_.find(text);
      const auto hidden =
          known != masks_.end() && is_secret_name(previous) ? known->second : hide(text);
      if (hidden != text) {
        out.append(json.substr(done, quote + 1 - done)).append(json_escaped(hidden));
        done = end;
      }
    }
    previous = literal;
    quote = json.find('"', end + 1);
  }
  out.append(json.substr(done));
  return out;
}

std::string Secrets::restore(std::string_view text) const {
  std::string out(text);
  const auto spans = find_secrets(text);
  for (auto span = spans.rbegin(); span != spans.rend(); ++span) {
    const auto known = std::ranges::find(masks_, span->value, &Masks::value_type::second);
    if (known == masks_.end()) continue;
    out.replace(
        span->begin, span->end - span->begin,
        text.substr(0, span->begin).ends_with('"') ? json_escaped(known->first) : known->first);
  }
  return out;
}

bool is_mask(std::string_view value) {
  if (value.starts_with("%2a") || value.starts_with("%22%2a")) return true;  // in a run's name
  return value.starts_with('*') &&
         value.find_first_not_of("0123456789", value.find_first_not_of('*')) ==
             std::string_view::npos;
}

std::string with_hidden_passwords(std::string text) {
  return Secrets(std::vector<std::string_view>{text}).hide(text);
}

std::string without_secrets(std::string text) {
  const auto spans = find_secrets(text);
  for (auto span = spans.rbegin(); span != spans.rend(); ++span)
    text.replace(span->begin, span->end - span->begin, "*");
  return text;
}

}  // namespace logquake::report
