// What a request, an answer or an event says: names with texts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace logquake::services {

using Fields = std::map<std::string, std::string>;

/// An object, whose whole numbers are numbers.
std::string json_of(const Fields& fields);
/// The members of an object; none of anything else.
Fields fields_in(std::string_view json);
/// The number that the text is, written as a number is.
std::optional<std::int64_t> number_in(std::string_view text);

}  // namespace logquake::services
