// Kinds of settings that several transformations and predicates have.
#pragma once

#include <string>
#include <vector>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

/// A list that is required and may not be empty.
ConfigKey names_key(std::string name);
/// A regular expression that is required.
ConfigKey regex_key(std::string name);
/// "old:new" as its parts, as Java's split() gives them: without empty ones at the end.
std::vector<std::string> colon_parts(const std::string& text);

}  // namespace logquake::connect
