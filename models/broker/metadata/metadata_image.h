// A broker's picture of the cluster: what the controller last told it. Stale pictures are normal.
// Source: K-CTL-12, K-API-3d.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/broker/metadata/cluster_metadata.h"
#include "models/protocol/control.h"
#include "models/protocol/ids.h"
#include "models/protocol/internal_topics.h"
#include "sim/network/connection.h"

namespace logquake::kafka {

class MetadataImage {
 public:
  struct Partition {
    BrokerId leader = no_broker;
    LeaderEpoch leader_epoch = no_leader_epoch;
    std::vector<BrokerId> replicas;
    std::vector<BrokerId> isr;
    std::vector<BrokerId> offline;
    std::vector<BrokerId> elr{};
    BrokerId last_known_leader = no_broker;
  };
  struct Topic {
    Uuid id;
    std::map<std::int32_t, Partition> partitions;
  };

  /// Replaces the partitions named and all live brokers; a leader of -2 removes a partition.
  /// Returns those that were removed.
  std::vector<TopicPartition> apply(const UpdateMetadataRequest& request);

  /// KRaft: replaces everything. `active` are the unfenced brokers that are not shutting down, with their epochs.
  void replace(std::map<std::string, Topic> topics, std::map<BrokerId, BrokerEndpoint> unfenced,
               std::map<BrokerId, BrokerEpoch> active, BrokerId controller);
  /// -1 with ZooKeeper.
  BrokerEpoch epoch_of(BrokerId broker) const {
    return epochs_.contains(broker) ? epochs_.at(broker) : no_broker_epoch;
  }

  /// Null where it is not known.
  const Partition* partition(const TopicPartition& partition) const;
  const Topic* topic(const std::string& topic) const;
  const std::map<std::string, Topic>& topics() const { return topics_; }
  /// Sorted.
  const std::vector<BrokerId>& live() const { return live_; }
  const std::map<BrokerId, BrokerEndpoint>& brokers() const { return brokers_; }
  bool is_alive(BrokerId broker) const { return brokers_.contains(broker); }
  /// Who told this last; -1 before anybody did.
  BrokerId controller() const { return controller_; }
  /// Nothing while that one is not known to be alive.
  std::optional<sim::Address> controller_address() const;

 private:
  std::map<std::string, Topic> topics_;
  std::map<BrokerId, BrokerEndpoint> brokers_;
  std::vector<BrokerId> live_;
  std::map<BrokerId, BrokerEpoch> epochs_;
  BrokerId controller_ = no_broker;
};

}  // namespace logquake::kafka
