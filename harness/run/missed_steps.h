// Steps that a scenario's file asks for and that never struck: a run without them is not the run
// that was asked for.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/phrase.h"
#include "sim/fault.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

/// One line for each step of `plan` that was in play under `seed` and is not among those that
/// struck, with the reason: what it was aimed at, or that its trigger never came. A step that waits
/// for one of these is not told again.
std::vector<Phrase> missed_steps(const sim::FaultPlan& plan, std::uint64_t seed,
                                 const std::vector<sim::StruckFault>& struck,
                                 const std::vector<sim::FaultMissed>& misses);

}  // namespace logquake::scenario
