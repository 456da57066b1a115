// The part of `logquake lesson` that is about exercises.
#pragma once

#include <vector>

#include "commands/cli/settings.h"
#include "commands/lesson/exercise.h"

namespace logquake::scenario {

/// Prints them, and marks the solved ones. Returns the exit code.
int list_exercises(const std::vector<Exercise>& exercises, Language language);

/// Starts or checks it, or does what another flag asks for. Returns the exit code.
int take_exercise(const Exercise& exercise, Language language, const Settings& settings,
                  const Catalog& catalog);

}  // namespace logquake::scenario
