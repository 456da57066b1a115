// Settings of brokers, topics, producers and consumers. Each is changed at the level that wins.
#pragma once

#include <vector>

#include "scenarios/common/section.h"

namespace logquake::scenario::remedies {

/// See System::remedies.
std::vector<Remedy> of_kafka(const Value& document, const Pipeline& pipeline,
                             const Symptom& symptom);
/// processing.guarantee=exactly_once_v2, with what it needs of producers and brokers.
std::vector<Remedy> exactly_once_streams(const Value& document, const Pipeline& pipeline,
                                         const Symptom& symptom);

}  // namespace logquake::scenario::remedies
