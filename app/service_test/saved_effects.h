// Changes the user's effects file, and keeps what the user has written there.
#pragma once

#include <string>
#include <vector>

#include "scenarios/effects/plan/effects_file.h"
#include "sim/base/result.h"

namespace logquake::scenario::service_test {

/// The previous file is kept as .old. Errors: io_error.
Status save_effects(const std::string& path, const effects::EffectsFile& file);

/// `text` with the comments that `edited` has, and that `generated` lacks. Each stays with the line that
/// it stood on or above, or goes to the end if that line is gone.
std::string with_comments(const std::string& text, const std::string& edited,
                          const std::string& generated);

/// Appends the acceptances of those findings of the last test, whose results are in `out` or in the store.
/// Errors: invalid_argument, io_error.
Status accept_findings(const std::vector<std::string>& numbers, const std::string& out,
                       const std::string& effects_file);

}  // namespace logquake::scenario::service_test
