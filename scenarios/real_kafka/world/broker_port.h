// A connection that a real broker has accepted. Requests of simulated clients become bytes, and
// those of other brokers pass as they are. What the responses show is recorded as trace events.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/endpoint/door.h"
#include "models/broker/release.h"
#include "models/broker/request_faults.h"
#include "models/broker/share_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/real_kafka/views/cluster_state.h"

namespace logquake::scenario::real {

/// What all connections of all brokers share.
struct BrokerTraffic {
  struct Log {
    std::set<std::pair<std::int64_t, std::uint32_t>>
        batches;  // seen so far, by offset and checksum
    std::pair<kafka::LeaderEpoch, kafka::Offset> high_watermark{kafka::no_leader_epoch, {}};
  };

  kafka::Release release;
  std::shared_ptr<const ClusterState> cluster;
  std::shared_ptr<kafka::RequestFaults> faults;
  bool negotiates_versions = true;  // false in the replay of a run that did not
  std::map<kafka::TopicPartition, Log> logs{};
  std::map<std::string, std::map<kafka::TopicPartition, kafka::Offset>>
      commits{};  // by group and partition
  /// A connection that has ended can record nothing, so the next one with a request records these.
  std::vector<kafka::ShareFetchUnanswered> unanswered{};
};

std::unique_ptr<Interpreter> broker_port(std::shared_ptr<BrokerTraffic> traffic, std::string broker,
                                         std::string peer);

}  // namespace logquake::scenario::real
