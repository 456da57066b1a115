// A temporary copy of a scenario and its files, on which a patch can be tried.
#pragma once

#include "commands/advise/patch.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario::advice {

/// With symbolic links resolved.
std::filesystem::path folder_of(const Scenario& scenario);

/// The scenario as it would be read after the patch. The user's files are only read.
/// Errors: the copy cannot be made, or the first problem of the patched files.
Result<Scenario> read_patched_copy(const Scenario& scenario, const Patch& patch);

}  // namespace logquake::scenario::advice
