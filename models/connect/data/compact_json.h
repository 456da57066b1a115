// A fast reader for the JSON that converters and offsets mostly consist of.
#pragma once

#include <optional>
#include <string_view>

#include "models/connect/data/json.h"

namespace logquake::connect {

/// Reads small documents of integers and ASCII strings, without escapes or repeated member
/// names, nested at most `levels` deep. Blanks may surround members and follow a colon or the
/// document. Returns nothing for any other text, valid or not:
/// parse_json() then uses the full parser.
std::optional<Json> parse_compact_json(std::string_view text, int levels);

/// How many characters at the start of `text` are ASCII that a JSON string holds without an escape.
std::size_t plain_json_length(std::string_view text);

}  // namespace logquake::connect
