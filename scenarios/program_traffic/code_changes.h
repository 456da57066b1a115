// What `advise` tells the author of a program to change.
#pragma once

#include "harness/scenario/remedy.h"

namespace logquake::scenario::traffic {

/// Null where the cause is not in a program's code or client settings.
const char* code_change_for(const Symptom& symptom);

}  // namespace logquake::scenario::traffic
