// What a client knows of the cluster: brokers, topics, leaders. Pure; others fetch.
// Source: K-API-3a to 3e, K-CON-7.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/protocol/fetch.h"
#include "models/protocol/metadata.h"
#include "sim/base/cached_map.h"
#include "sim/network/connection.h"

namespace logquake::kafka {

class MetadataCache {
 public:
  /// Takes an answer in. A partition whose leader epoch is lower than one already seen for the same
  /// topic id keeps what is known (K-API-3e). Topics the answer calls unknown are forgotten.
  void update(const MetadataResponse& response);
  /// Somebody else tells of an epoch, a committed offset for one. The leader of an older one is not
  /// asked any more: there is none until an answer is as new (K-CON-7). The epoch may be of a deleted
  /// topic of that name: it is not heeded where that is known, and not for ever (docs/supported.md).
  void hear_of(const TopicPartition& partition, LeaderEpoch epoch);
  /// Of an answer about all topics: forgets what is not in it.
  void forget_missing(const MetadataResponse& response);

  /// The leader and its epoch; nothing while there is none or the partition is unknown.
  std::optional<LeaderIdAndEpoch> leader(const TopicPartition& partition) const;
  /// The newest leader epoch seen, with or without a leader; -1 for none.
  LeaderEpoch leader_epoch(const TopicPartition& partition) const;
  /// The number of partitions; nothing for an unknown topic.
  std::optional<std::int32_t> partition_count(const std::string& topic) const;
  /// Every topic known, in order of names.
  std::vector<std::string> topics() const;
  /// Nothing for an unknown topic id.
  std::optional<std::string> topic_name(const Uuid& id) const;
  /// What the last answer said of the topic: NONE, or why it is unusable.
  ErrorCode topic_error(const std::string& topic) const;
  std::optional<sim::Address> address(BrokerId broker) const;
  /// Valid until the next update; null for an unknown broker.
  const sim::Address* find_address(BrokerId broker) const {
    const auto found = brokers_.find(broker);
    return found == brokers_.end() ? nullptr : &found->second;
  }
  std::vector<BrokerId> brokers() const;
  BrokerId controller() const { return controller_; }
  /// Whether the last answer left a wanted topic without a leader somewhere, or with an error.
  bool is_incomplete(const std::set<std::string>& wanted) const;

 private:
  struct Partition {
    BrokerId leader = no_broker;
    LeaderEpoch epoch = no_leader_epoch;
    std::optional<int> older_answers{};  // since the epoch was only heard of
  };
  struct Topic {
    Uuid id{};
    std::map<std::int32_t, Partition> partitions{};
    bool had_another_id = false;
  };

  std::map<BrokerId, sim::Address> brokers_;
  void forget(const std::string& topic);

  CachedMap<std::string, Topic> topics_;
  std::map<std::string, Topic> forgotten_;  // the last answer did not know them
  std::map<std::string, ErrorCode> errors_;
  BrokerId controller_ = no_broker;
};

}  // namespace logquake::kafka
