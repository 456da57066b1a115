// Known hazards of Kafka and Connect. See harness/scenario/hazard_watch.h.
#pragma once

#include <string_view>

#include "harness/scenario/checker.h"

namespace logquake::scenario::hazards {

CheckerFactory of_groups();
CheckerFactory of_replicas();
CheckerFactory of_deletions();
CheckerFactory of_kraft();
/// `has_short_fencing_timeout`: the release has KAFKA-16047.
CheckerFactory of_connectors(bool has_short_fencing_timeout);

/// Whether the violation is about this partition or group: "events-1" is not in "events-12".
inline bool names(const report::Violation& violation, std::string_view name) {
  const std::string_view text = violation.message;
  constexpr std::string_view separators = " :,";
  for (auto at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
    const auto end = at + name.size();
    if ((at == 0 || text[at - 1] == ' ') &&
        (end == text.size() || separators.find(text[end]) != std::string_view::npos))
      return true;
  }
  return false;
}

}  // namespace logquake::scenario::hazards
