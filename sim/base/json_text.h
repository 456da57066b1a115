// nlohmann/json's parser and printer, compiled once: they cost seconds in each unit that has them.
// Internal. `Json` is nlohmann::json or nlohmann::ordered_json.
#pragma once

#include <string>
#include <string_view>

namespace logquake {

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
