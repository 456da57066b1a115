// The hash by which run names and stored hunts identify a scenario.
#pragma once

#include <cstdint>

#include "harness/document/value.h"

namespace logquake::scenario {

/// Independent of comments, spacing and the order of keys.
std::uint64_t content_hash_of(const Value& document);

}  // namespace logquake::scenario
