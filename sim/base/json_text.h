// nlohmann/json's parser and printer, compiled once: they cost seconds in each unit that has them.
// Internal. `Json` is nlohmann::json or nlohmann::ordered_json.
#pragma once

#include <string>
#include <string_view>

namespace logquake {

/// Copying or printing a value recurses, also on the small stack of a fiber.
inline constexpr int deepest_json = 128;
/// Whether arrays and objects nest deeper than that. Both parsers refuse such a text.
bool is_nested_too_deeply(std::string_view json);

/// Throws Json::parse_error.
template <class Json>
Json parsed_json(std::string_view text);

/// The result `is_discarded()` if the text is no JSON.
template <class Json>
Json json_or_discarded(std::string_view text);

/// On one line without `indent`. Bytes that are no UTF-8 become U+FFFD.
template <class Json>
std::string printed_json(const Json& json, int indent = -1);

}  // namespace logquake
