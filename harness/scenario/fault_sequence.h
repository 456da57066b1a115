// [[faults.sequence]]: related faults whose kinds, nodes and times each seed picks. See
// docs/faults.md.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "sim/fault.h"

namespace logquake::scenario {

bool has_fault_sequences(const Value& document);

/// Reads every alternative of the sequences in [faults], and reports what is wrong with them.
void check_fault_sequences(TableReader& faults, const FaultTargets& targets,
                           const std::vector<std::string>& fact_kinds);

/// Appends what `seed` picks from the sequences of a scenario's document. Each sequence has its own
/// random stream. Steps after `length`, and steps for nodes that this run lacks, are left out.
void draw_fault_sequences(const Value& document, const FaultTargets& targets, Duration length,
                          std::uint64_t seed, sim::FaultPlan& plan);

}  // namespace logquake::scenario
