// What [faults] without `mix` means.
//
// In a stored scenario it means the seven families of `fault_families`, as it did when that was the
// default. So loading a file writes today's default into its document, which runs store and hash.
// The same goes for `errors`, which is off in a stored scenario that does not name it.
#pragma once

#include <string>
#include <string_view>

#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// Sets mix = "aimed" if [faults] names no mix and the setup has attacks, and errors = true
/// if it has programs.
void use_default_mix(Scenario& scenario);

/// Undoes use_default_mix().
void use_former_default_mix(Scenario& scenario);

/// Switches to other defaults if that gives the scenario the hash of a recorded run.
void use_recorded_mix(Scenario& scenario, std::string_view content_hash);

/// The --set that makes the scenario's file inject the same faults; empty if none is needed.
std::string former_mix_assignment(const Scenario& scenario);

}  // namespace logquake::scenario
