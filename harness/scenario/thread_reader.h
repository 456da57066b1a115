// Reads a kit's threads.toml: which of its facts deal with the same thing.
#pragma once

#include <string_view>

#include "harness/document/problems.h"
#include "reports/threads.h"

namespace logquake::scenario {

/// Each table is a thread: `"kind of fact" = ["field", ...]`, or a list of such lists, and
/// `joins`, `hidden` and `hex`. The tables like_their_cause, begins_anew, served_by and meanwhile
/// have a word for each kind. docs/writing-a-model.md explains them.
report::Threads read_threads(std::string_view toml, Problems& problems);

/// The same of a text that is a part of the program: nothing is wrong with it.
report::Threads threads_in(std::string_view toml);

/// Adds the threads of another family of models, behind the own ones.
void add_threads(report::Threads& threads, const report::Threads& others);

}  // namespace logquake::scenario
