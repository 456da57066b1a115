// How trace events and the ledger name a row by its primary key.
#pragma once

#include <string>
#include <string_view>

namespace logquake::database {

/// Joins the parts with hyphens. Quotes keep ('a-1', 'b'), which is "a-1"-b, apart from ('a', '1-b').
inline void append_key_label(std::string& label, std::string_view part, bool is_last) {
  if (is_last || part.find_first_of("-\"") == std::string_view::npos) {
    label += part;
  } else {
    label += '"';
    for (const char letter : part) label.append(letter == '"' ? 2 : 1, letter);
    label += '"';
  }
  if (!is_last) label += '-';
}

}  // namespace logquake::database
