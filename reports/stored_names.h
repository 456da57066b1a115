// Names that reports store, and that code has to recognise again. Each is made and read only here.
#pragma once

#include <algorithm>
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

/// The cause of a Diagnosis whose harm needs these faults and workloads.
inline Phrase needed_faults_cause(std::size_t faults, const Phrase& all) {
  return faults == 1 ? Phrase("it needs this fault: {}.", all)
                     : Phrase("it needs these faults: {}.", all);
}
inline bool is_needed_faults_cause(const Phrase& cause, std::size_t faults) {
  const auto whole = needed_faults_cause(faults, {}).text();
  return cause.text().starts_with(whole.substr(0, whole.size() - 1));
}

/// The part "group billing" of a stall has the scope "group=billing".
inline std::string scope_of_part(std::string part) {
  std::ranges::replace(part, ' ', '=');
  return part;
}

}  // namespace logquake::report
