// The copy of a lesson's scenario that a learner edits.
#pragma once

#include <string>
#include <string_view>

#include "commands/lesson/bilingual.h"
#include "commands/lesson/lesson.h"
#include "harness/document/value.h"

namespace logquake::scenario {

/// What of a scenario's file stands above [lesson]; all of it where there is none. `document` is
/// the file as it was parsed.
std::string scenario_part(std::string_view file, const Value& document);

/// scenario_part() with the task at its head and a mark above each line that may change.
std::string learner_file(std::string_view file, const Value& document, const Lesson& lesson,
                         Language language);

}  // namespace logquake::scenario
