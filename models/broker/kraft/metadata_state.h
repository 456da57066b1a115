// The records of the metadata log, and the state that replaying them gives. Each record has an
// entity's whole new value, so a snapshot is one more batch. Source: K-KR-17, K-INV-33.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "models/broker/metadata/control_plane.h"
#include "models/broker/metadata/reassignment.h"
#include "sim/base/fields.h"

namespace logquake::kafka::kraft {

struct BrokerRecord {
  BrokerId id{};
  BrokerEpoch epoch{};
  Uuid incarnation{};
  std::string host{};
  std::int32_t port = 0;
  std::string rack{};
  bool is_fenced = true;
  bool is_shutting_down = false;
  bool was_clean = false;  // its previous incarnation, if any, stopped cleanly
  bool operator==(const BrokerRecord&) const = default;
  LOGQUAKE_FIELDS(id, epoch, incarnation, host, port, rack, is_fenced, is_shutting_down, was_clean);
  bool is_active() const { return !is_fenced && !is_shutting_down; }
};

struct TopicRecord {
  std::string name{};
  Uuid id{};  // none: the topic is removed
  bool is_automatic = false;
  bool operator==(const TopicRecord&) const = default;
  LOGQUAKE_FIELDS(name, id, is_automatic);
};

struct PartitionRecord {
  std::string topic{};
  std::int32_t index = 0;
  Replicas replicas{};
  Replicas adding{};
  Replicas removing{};
  Replicas isr{};
  Replicas elr{};
  BrokerId leader = no_broker;
  BrokerId last_known_leader = no_broker;
  LeaderEpoch leader_epoch{};
  std::int32_t partition_epoch = 0;
  bool is_unclean = false;  // the election that this record makes
  bool operator==(const PartitionRecord&) const = default;
  LOGQUAKE_FIELDS(topic, index, replicas, adding, removing, isr, elr, leader, last_known_leader,
                  leader_epoch, partition_epoch, is_unclean);
  TopicPartition id() const { return {topic, index}; }
  ReplicaAssignment assignment() const { return {replicas, adding, removing}; }
};

struct SettingRecord {
  std::string name{};
  std::string value{};
  bool operator==(const SettingRecord&) const = default;
  LOGQUAKE_FIELDS(name, value);
};

struct ConfigRecord {
  std::string entity{};  // as topic_entity() and broker_entity() spell it
  std::vector<SettingRecord> settings{};
  bool operator==(const ConfigRecord&) const = default;
  LOGQUAKE_FIELDS(entity, settings);
  static ConfigRecord of(std::string entity, const TopicSettings& settings);
  TopicSettings values() const;
};

struct MetadataBatch {
  std::vector<BrokerRecord> brokers{};
  std::vector<TopicRecord> topics{};
  std::vector<ConfigRecord> configs{};
  std::vector<PartitionRecord> partitions{};
  std::int64_t next_producer_id = 0;  // 0: unchanged
  bool operator==(const MetadataBatch&) const = default;
  LOGQUAKE_FIELDS(brokers, topics, configs, partitions, next_producer_id);
};

struct MetadataState {
  std::map<BrokerId, BrokerRecord> brokers;
  std::map<std::string, Uuid> topics;
  std::map<TopicPartition, PartitionRecord> partitions;
  std::map<std::string, TopicSettings> configs;
  std::int64_t next_producer_id = 0;

  void apply(const MetadataBatch& batch);
  MetadataBatch snapshot() const;

  /// Null if it is not registered.
  const BrokerRecord* broker(BrokerId id) const;
  bool is_active(BrokerId id) const { return broker(id) != nullptr && broker(id)->is_active(); }
  TopicSettings settings_at(const std::string& entity) const;
  /// The topic's own value, or else the cluster's dynamic default; empty without either.
  std::string setting_of(const std::string& topic, const std::string& name) const;
  /// K-REP-22. `otherwise`: min.insync.replicas of server.properties.
  std::size_t min_isr(const PartitionRecord& partition, std::int32_t otherwise) const;
  /// Where new replicas go: the active brokers, and fenced ones if those are too few (K-KR-40).
  Racks placeable(std::size_t replicas) const;
};

inline bool has(const Replicas& replicas, BrokerId id) {
  return std::ranges::find(replicas, id) != replicas.end();
}

}  // namespace logquake::kafka::kraft
