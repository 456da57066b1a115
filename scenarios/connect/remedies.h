// Settings of Connect's workers and connectors.
#pragma once

#include <vector>

#include "scenarios/common/section.h"

namespace logquake::scenario::remedies {

/// See System::remedies.
std::vector<Remedy> of_connect(const Value& document, const Pipeline& pipeline,
                               const Symptom& symptom);

/// Whether the cause is a binary log that no longer has a connector's position.
bool has_lost_position(const Symptom& symptom);

/// The part of those that is about replication slots and publications.
std::vector<Remedy> of_postgres_cdc(const Value& document, const Symptom& symptom);

}  // namespace logquake::scenario::remedies
