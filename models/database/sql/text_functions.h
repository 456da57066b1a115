// Functions over texts; their arguments are not NULL unless it is said.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "models/database/values/value.h"

namespace logquake::database {

using Arguments = std::span<const Value>;

Value substring(Arguments arguments);
Value trimmed(const Value& value);
/// CONCAT_WS: the others with the first between them, without those that are NULL.
Value joined_with(Arguments arguments);
/// LEFT and RIGHT.
Value end_of(Arguments arguments, bool is_right);
/// REPLACE. Like CONCAT_WS it stops early beyond max_allowed_packet, where the result is NULL.
std::string replaced(std::string text, const std::string& from, const std::string& to);
/// REPEAT and LPAD; NULL beyond what a packet of max_allowed_packet holds.
Value filled(Arguments arguments, bool pads);
/// LIKE: '%' is any text, '_' any character, '\' takes away their meaning; without regard to case.
bool matches_like(std::string_view text, std::string_view pattern);
/// The same with another escape character, and optionally with regard to case.
bool matches_pattern(std::string_view text, std::string_view pattern, char escape,
                     bool is_case_sensitive);

}  // namespace logquake::database
