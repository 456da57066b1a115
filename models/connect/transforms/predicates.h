// TopicNameMatches, HasHeaderKey, RecordIsTombstone. Source: C-SMT-3.
#pragma once

#include <vector>

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

std::vector<PredicateClass> predicate_classes();

}  // namespace logquake::connect
