// Known hazards of Kafka and Connect. See harness/scenario/hazard_watch.h.
#pragma once

#include <algorithm>
#include <string_view>

#include "harness/scenario/checker.h"
#include "models/protocol/ids.h"

namespace logquake::scenario::hazards {

CheckerFactory of_groups();
CheckerFactory of_replicas();
CheckerFactory of_deletions();
CheckerFactory of_kraft();
/// `has_short_fencing_timeout`: the release has KAFKA-16047.
CheckerFactory of_connectors(bool has_short_fencing_timeout);

/// Whether the violation is about this partition or group.
inline bool names(const report::Violation& violation, std::string_view name) {
  return std::ranges::any_of(violation.subjects, [name](std::string_view subject) {
    const auto slash = subject.rfind('/');
    return subject.substr(0, slash) == name || subject.substr(slash + 1) == name;
  });
}

inline bool names(const report::Violation& violation, const kafka::TopicPartition& partition) {
  return names(violation, to_string(partition));
}

}  // namespace logquake::scenario::hazards
