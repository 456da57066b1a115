// Names that reports store, and that code has to recognise again. Each is made and read only here.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/base/phrase.h"

namespace logquake::report {

/// Values of Anomaly::unit.
inline constexpr const char* failed_send = "failed send";
inline constexpr const char* failed_statement = "failed statement";

inline Phrase source_link(const std::string& connector) { return Phrase("source {}", connector); }
inline Phrase sink_link(const std::string& connector) { return Phrase("sink {}", connector); }
/// Nothing for the name of any other link.
inline std::optional<std::string> connector_of_link(const std::string& link) {
  for (const auto& prefix : {source_link(""), sink_link("")}) {
    if (link.starts_with(prefix.text())) return link.substr(prefix.text().size());
  }
  return std::nullopt;
}

/// An end of a flow or of a timing.
inline Phrase table_end(const std::string& table) { return Phrase("table {}", table); }
inline bool is_table_end(std::string_view end) { return end.starts_with(table_end("").text()); }

}  // namespace logquake::report
