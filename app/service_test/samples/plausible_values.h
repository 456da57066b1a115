// Values that a service is likely to accept, by the name, format or pattern of a field.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace logquake::scenario::service_test::samples {

/// Also knows the names of JSON Schema's formats.
std::optional<std::string> text_for_name(std::string_view name);
std::int64_t number_for_name(std::string_view name);
/// `wanted` if it matches the pattern, or if no matching text is found.
std::string text_matching(const std::string& pattern, const std::string& wanted,
                          std::size_t min_length);

}  // namespace logquake::scenario::service_test::samples
