#include "sim/base/json_text.h"

#include <nlohmann/json.hpp>

namespace logquake {

bool is_nested_too_deeply(std::string_view json) {
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < json.size() && depth <= deepest_json; ++at) {
    const char each = json[at];
    if (each == '"') {
      is_quoted = !is_quoted;
    } else if (is_quoted) {
      if (each == '\\') ++at;
    } else if (each == '[' || each == '{') {
      ++depth;
    } else if (each == ']' || each == '}') {
      --depth;
    }
  }
  return depth > deepest_json;
}

template <class Json>
Json parsed_json(std::string_view text) {
  constexpr int syntax_error = 101;
  if (is_nested_too_deeply(text))
    throw Json::parse_error::create(
        syntax_error, 0, "more than " + std::to_string(deepest_json) + " levels of nesting",
        nullptr);
  return Json::parse(text);
}

template <class Json>
Json json_or_discarded(std::string_view text) {
  if (is_nested_too_deeply(text)) return Json(Json::value_t::discarded);
  return Json::parse(text, nullptr, false);
}

template <class Json>
std::string printed_json(const Json& json, int indent) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

template nlohmann::json parsed_json(std::string_view);
template nlohmann::json json_or_discarded(std::string_view);
template std::string printed_json(const nlohmann::json&, int);
template nlohmann::ordered_json parsed_json(std::string_view);
template nlohmann::ordered_json json_or_discarded(std::string_view);
template std::string printed_json(const nlohmann::ordered_json&, int);

}  // namespace logquake
