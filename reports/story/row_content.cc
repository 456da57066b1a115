#include "reports/story/row_content.h"

#include "reports/story/field_values.h"

namespace logquake::report {
namespace {

bool is_figure(char c) { return c >= '0' && c <= '9'; }

/// "22:13:20.801185" as "22:13:20.801", "22:13:20.0" and "1.0" without their ends.
std::string with_plain_fractions(std::string_view text) {
  constexpr std::size_t milliseconds = 3;
  std::string plain;
  for (std::size_t at = 0; at < text.size();) {
    auto end = at + 1;
    if (text[at] == '.' && at > 0 && is_figure(text[at - 1])) {
      while (end < text.size() && is_figure(text[end])) ++end;
    }
    auto part = text.substr(at, end - at);
    const bool ends_value = end == text.size() || text[end] == ',';
    if (part.size() > 1 && ends_value) {
      const bool is_time = at >= 3 && text[at - 3] == ':';
      if (is_time) part = part.substr(0, 1 + milliseconds);
      const auto last = part.find_last_not_of('0');
      if (is_time || last == 0) part = part.substr(0, last == 0 ? 0 : last + 1);
    }
    plain += part;
    at = end;
  }
  return plain;
}

std::optional<std::string> listed(std::string_view columns) {
  std::string text;
  for (const auto element : list_elements(columns)) {
    const auto cell = field_values(element);
    if (cell.size() != 2 || cell[0].name != "column" || cell[1].name != "value" ||
        !cell[0].is_text())
      return std::nullopt;
    const auto& value = cell[1];
    if (value.json == "null") continue;
    text += text.empty() ? "" : ",";
    text += cell[0].text() + "=" + (value.is_text() ? value.text() : std::string(value.json));
  }
  return text;
}

}  // namespace

std::optional<std::string> row_content(std::string_view value) {
  constexpr std::string_view record = "Struct{";
  std::optional<std::string> text;
  if (value.starts_with('[')) text = listed(value);
  if (value.starts_with(record) && value.ends_with('}'))
    text = std::string(value.substr(record.size(), value.size() - record.size() - 1));
  if (!text || text->empty()) return std::nullopt;
  return with_plain_fractions(*text);
}

}  // namespace logquake::report
