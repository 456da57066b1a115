// Every key that a scenario file may have for the Kafka platform itself, with its default and unit:
// what `logquake list` prints, what suggestions know, and what docs/scenario-file.md is made of.
#pragma once

#include <cstdint>
#include <vector>

#include "harness/scenario/choice.h"
#include "scenarios/common/limits.h"

namespace logquake::scenario {

/// [cluster], [[topic]], [[database]], [connect] ... See kafka_workloads.h and kafka_checkers.h for
/// the others.
std::vector<Choice> kafka_keys();

}  // namespace logquake::scenario
