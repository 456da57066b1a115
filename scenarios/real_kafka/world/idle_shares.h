// Finds the partitions of one share session that have records, and from which none was delivered.
// A real broker does not tell where a group has started, so only its empty responses show a skip.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "models/broker/share_facts.h"
#include "models/protocol/share_fetch.h"
#include "scenarios/real_kafka/world/broker_port.h"

namespace logquake::scenario::real {

class IdleShares {
 public:
  /// Takes each fetch of the session in order. Reports each further record of a partition once.
  std::vector<kafka::ShareFetchEmpty> on_fetch(const kafka::ShareFetchRequest& request,
                                               const kafka::ShareFetchResponse& response,
                                               const BrokerTraffic& traffic);

 private:
  struct Offsets {
    std::int64_t seen = -1;  // the last batch's, at the previous response
    std::int64_t reported = -1;
  };

  std::map<kafka::TopicPartition, Offsets> idle_;
  std::set<kafka::TopicPartition> delivered_;
};

}  // namespace logquake::scenario::real
