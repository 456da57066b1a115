// Tells the topics of a scenario's workloads from those of its connectors and applications.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "harness/document/value.h"
#include "reports/harm.h"

namespace logquake::scenario {

/// Whether a workload writes one of the topics among these scopes of a harm.
inline bool has_topic_of_workload(const Value& document, const std::vector<std::string>& scopes) {
  const auto writes_it = [&scopes](const Value& workload) {
    const auto* topic = workload.find(workload.find("to") != nullptr ? "to" : "topic");
    return topic != nullptr && std::ranges::count(scopes, report::topic_scope(topic->text())) > 0;
  };
  const auto* workloads = document.find("workload");
  return workloads != nullptr &&
         (writes_it(*workloads) || std::ranges::any_of(workloads->elements(), writes_it));
}

}  // namespace logquake::scenario
