// Windows saves texts as UTF-16 unless told otherwise: PowerShell whatever a program prints,
// Notepad what it calls "Unicode".
#pragma once

#include <cstdint>
#include <string>

namespace logquake::scenario {

/// The text in UTF-8 where a byte order mark says that it is UTF-16, little or big end first; else,
/// and where it is damaged, the text as it is.
std::string without_utf16(std::string text);

void append_as_utf8(std::string& text, std::uint32_t character);

}  // namespace logquake::scenario
