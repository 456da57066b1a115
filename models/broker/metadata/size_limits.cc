#include "models/broker/metadata/size_limits.h"

#include "models/protocol/partition_limit.h"
#include "sim/base/format.h"

namespace logquake::kafka {

Outcome<> check_partitions_of_topic(std::int64_t partitions) {
  if (partitions <= partition_limit) return {};
  return Error{ErrorCode::invalid_partitions,
               format("logquake allows at most {} partitions per topic, found {}.", partition_limit,
                      partitions)};
}

Outcome<> check_partitions_of_request(std::int64_t added) {
  if (added <= partition_limit) return {};
  return Error{ErrorCode::policy_violation,
               format("logquake allows at most {} new partitions per request, found {}.",
                      partition_limit, added)};
}

Outcome<> check_znode_size(std::string_view data, ErrorCode code) {
  constexpr std::size_t most_bytes = 1'040'000;  // jute.maxbuffer, less the rest of the request
  if (data.size() <= most_bytes) return {};
  return Error{code,
               format("This needs a znode of {} bytes; at most {} fit.", data.size(), most_bytes)};
}

}  // namespace logquake::kafka
