// Fault steps back to TOML, as fault_reader.h reads them.
#pragma once

#include "harness/document/value.h"
#include "sim/fault.h"

namespace logquake::scenario {

/// The table that read_fault_step() reads back as the same step.
Value to_value(const sim::FaultStep& step);
/// A document of [[fault]] tables: plan.toml.
Value to_value(const sim::FaultPlan& plan);

}  // namespace logquake::scenario
