// Refuses topics and settings that would stall the simulation, before anything is stored.
#pragma once

#include <cstdint>
#include <string_view>

#include "models/protocol/errors.h"

namespace logquake::kafka {

/// Errors: INVALID_PARTITIONS.
Outcome<> check_partitions_of_topic(std::int64_t partitions);

/// For the sum over all topics of a request. Errors: POLICY_VIOLATION.
Outcome<> check_partitions_of_request(std::int64_t added);

/// ZooKeeper closes the connection on an oversized write, and the broker would retry it forever.
/// Errors: `code`.
Outcome<> check_znode_size(std::string_view data, ErrorCode code);

}  // namespace logquake::kafka
