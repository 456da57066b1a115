// The values that make up a cluster's metadata, independent of where they are stored.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "models/protocol/ids.h"

namespace logquake::kafka {

/// One partition's replicas, in order of preference.
using Replicas = std::vector<BrokerId>;

/// A partition's leader and in-sync replicas. `version` is the partition epoch.
struct LeaderAndIsr {
  BrokerId leader = no_broker;
  LeaderEpoch leader_epoch;
  std::vector<BrokerId> isr;
  ControllerEpoch controller_epoch;
  std::int32_t version = 0;
  bool operator==(const LeaderAndIsr&) const = default;
};

/// A broker as it registers.
struct BrokerEndpoint {
  std::string host;
  std::int32_t port = 0;
  std::string rack{};  // empty: none
  bool operator==(const BrokerEndpoint&) const = default;
};

/// A topic's id and the replicas of its partitions.
struct TopicAssignment {
  Uuid topic_id;
  std::map<std::int32_t, Replicas> partitions;
  // The replicas that reassignments in progress add and remove (K-REP-43).
  std::map<std::int32_t, Replicas> adding{};
  std::map<std::int32_t, Replicas> removing{};
  bool operator==(const TopicAssignment&) const = default;
};

/// A block of producer ids, both ends included (K-API-22).
struct ProducerIdBlock {
  BrokerId broker;
  ProducerId first;
  ProducerId last;
  bool operator==(const ProducerIdBlock&) const = default;
};

}  // namespace logquake::kafka
