// ISO-8859-1 is the encoding of Java's .properties, and CP949 that of Korean Windows. iconv is not
// used: a static program cannot load its modules, and they differ between machines.
#pragma once

#include <string>
#include <string_view>

namespace logquake::scenario {

/// The length of the UTF-8 sequence that `text` begins with, zero where it is none. Source: RFC
/// 3629, section 4.
std::size_t utf8_sequence_length(std::string_view text);

/// Converts a text that is not UTF-8: from CP949 if that gives mostly Hangul, else from ISO-8859-1.
/// In the second case UTF-8 sequences stay, and the control codes 0x80 to 0x9f become U+FFFD.
std::string from_legacy_encoding(std::string_view text);

}  // namespace logquake::scenario
