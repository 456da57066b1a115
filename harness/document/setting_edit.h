// Changes one setting inside a text: Java properties, an option file or a JSON object.
#pragma once

#include <string>
#include <string_view>

#include "harness/document/value.h"

namespace logquake::scenario {

/// The "file" of the characters that set_in_text() wrote.
inline constexpr std::string_view overridden_file = "--set";

/// Makes `value` the effective value of `name`. The rest of the text keeps its files and lines. In
/// JSON the setting goes into the member "config", if there is one. Returns what is wrong, or "".
std::string set_in_text(Value& text, std::string_view name, std::string_view value);

/// The same for "sync-binlog", "sync_binlog" and "SYNC_BINLOG".
std::string plain_setting_name(std::string_view name);

}  // namespace logquake::scenario
