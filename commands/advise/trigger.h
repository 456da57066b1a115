// Which faults and workloads a harm needs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

/// The run without each fault that the harm does not need. Unlike shrink(), it keeps the harm's cause
/// and never changes a setting. It is minimal only if the experiments are not stopped afterwards.
/// A harm of fewer items than `least_size` counts as gone.
std::optional<Witness> with_needed_faults(Experiments& experiments, const Symptom& symptom,
                                          const Observation& run, std::int64_t least_size = 0);

/// "workload.1 (delete from orders)" for each workload without which the harm goes, while the data still flows.
std::vector<std::string> needed_workloads(Experiments& experiments, const Symptom& symptom,
                                          const Witness& witness);

}  // namespace logquake::scenario::advice
