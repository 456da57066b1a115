// Refuses topics that would stall the simulation, before anything is stored.
#pragma once

#include <cstdint>

#include "models/protocol/errors.h"

namespace logquake::kafka {

/// Errors: INVALID_PARTITIONS.
Outcome<> check_partitions_of_topic(std::int64_t partitions);

/// For the sum over all topics of a request. Errors: POLICY_VIOLATION.
Outcome<> check_partitions_of_request(std::int64_t added);

}  // namespace logquake::kafka
