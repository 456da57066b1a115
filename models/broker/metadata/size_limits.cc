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

}  // namespace logquake::kafka
