#include "reports/secrets/string_literal.h"

#include <charconv>

#include "sim/base/describe.h"

namespace logquake::report {

Unescaped unescape(std::string_view literal) {
  constexpr std::string_view letters = "nrtbf\"'\\/";
  constexpr std::string_view meanings = "\n\r\t\b\f\"'\\/";
  Unescaped out;
  for (std::size_t at = 0; at < literal.size(); ++at) {
    out.offsets.push_back(at);
    out.text += literal[at];
    if (literal[at] != '\\' || at + 1 == literal.size()) continue;
    if (const auto known = letters.find(literal[at + 1]); known != std::string_view::npos) {
      out.text.back() = meanings[known];
      ++at;
    } else if (literal[at + 1] == 'u' && at + 6 <= literal.size()) {
      const char* digits = literal.data() + at + 2;
      unsigned code = 0;
      if (std::from_chars(digits, digits + 4, code, 16).ptr != digits + 4 || code > 0x7f) continue;
      out.text.back() = static_cast<char>(code);
      at += 5;
    }
  }
  out.offsets.push_back(literal.size());
  return out;
}

std::string json_escaped(std::string_view text) {
  const auto literal = json_quoted(text);
  return literal.substr(1, literal.size() - 2);
}

}  // namespace logquake::report
