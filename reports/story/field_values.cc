#include "reports/story/field_values.h"

#include <charconv>
#include <nlohmann/json.hpp>

#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::report {
namespace {

// The end of the value that begins at `at`: of a text, a list or structure with all in it, or a
// word.
std::size_t end_of_value(std::string_view json, std::size_t at) {
  int depth = 0;
  bool in_text = false;
  for (; at < json.size(); ++at) {
    const char c = json[at];
    if (in_text) {
      if (c == '\\') {
        ++at;
      } else if (c == '"') {
        in_text = false;
      }
      continue;
    }
    if (c == '"') in_text = true;
    if (c == '[' || c == '{') ++depth;
    if (depth == 0 && (c == ',' || c == '}' || c == ']')) return at;
    if (c == ']' || c == '}') --depth;
  }
  return json.size();
}

/// Calls `visit` with one field after the other until it returns false.
template <class Visit>
void each_field(std::string_view object, Visit visit) {
  for (std::size_t at = 1; at < object.size() && object[at] == '"';) {
    const auto name_end = object.find('"', at + 1);
    if (name_end == std::string_view::npos) return;
    const auto begin = name_end + 2;  // behind the colon
    const auto end = end_of_value(object, begin);
    if (begin >= end) return;
    if (!visit(FieldValue{object.substr(at + 1, name_end - at - 1),
                          object.substr(begin, end - begin)}))
      return;
    at = end + 1;
  }
}

/// Texts that are JSON themselves have escapes of quotes and backslashes only: no parser is needed.
/// Nothing where there are others.
std::optional<std::string> without_plain_escapes(std::string_view text) {
  std::string plain;
  plain.reserve(text.size());
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\\' &&
        (++at == text.size() || (text[at] != '"' && text[at] != '\\' && text[at] != '/')))
      return std::nullopt;
    plain += text[at];
  }
  return plain;
}

}  // namespace

std::string FieldValue::text() const {
  const auto inside = json.substr(1, json.size() - 2);
  if (auto plain = without_plain_escapes(inside)) return *plain;
  const auto parsed = json_or_discarded<nlohmann::json>(json);
  return parsed.is_string() ? parsed.get<std::string>() : std::string(inside);
}

std::optional<std::int64_t> FieldValue::number() const {
  std::int64_t value = 0;
  const auto [end, trouble] = std::from_chars(json.data(), json.data() + json.size(), value);
  if (trouble != std::errc{} || end != json.data() + json.size()) return std::nullopt;
  return value;
}

std::vector<FieldValue> field_values(std::string_view object) {
  std::vector<FieldValue> values;
  each_field(object, [&values](const FieldValue& value) {
    values.push_back(value);
    return true;
  });
  return values;
}

std::optional<std::string> value_at(std::string_view object, std::string_view path) {
  const auto dot = path.find('.');
  std::optional<std::string> found;
  each_field(object, [&found, name = path.substr(0, dot)](const FieldValue& value) {
    if (value.name != name) return true;
    if (value.json != "null") found = value.is_text() ? value.text() : std::string(value.json);
    return false;
  });
  if (!found || dot == std::string_view::npos) return found;
  return found->starts_with('{') ? value_at(*found, path.substr(dot + 1)) : std::nullopt;
}

std::vector<std::string_view> list_elements(std::string_view list) {
  std::vector<std::string_view> elements;
  for (std::size_t at = 1; at + 1 < list.size();) {
    const auto end = end_of_value(list, at);
    elements.push_back(list.substr(at, end - at));
    at = end + 1;
  }
  return elements;
}

PrintedField printed(const FieldValue& value) {
  if (value.is_text()) return {.plain = value.text()};
  if (const auto number = value.number())
    return {.plain = std::string(value.json), .hex = *number < 0 ? "" : format("0x{:x}", *number)};
  if (value.json == "true" || value.json == "false") return {.plain = std::string(value.json)};
  if (!value.json.starts_with('[') || value.json.find('{') != std::string_view::npos) return {};
  std::string line = "[";
  for (const auto json : list_elements(value.json)) {
    const FieldValue element{{}, json};
    line += (line.size() == 1 ? "" : " ") +
            (element.is_text() ? element.text() : std::string(element.json));
  }
  return {.plain = line + "]"};
}

}  // namespace logquake::report
