// From the controller to the brokers, and back when one wants to leave. Source: K-CTL, K-MSG-4 to 7.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

// What partitions of a topic have while it is being deleted. Source: K-CTL-11, K-CTL-12.
inline constexpr BrokerId leader_during_delete{-2};
inline constexpr LeaderEpoch epoch_during_delete{-2};

struct LeaderAndIsrPartition {
  std::int32_t partition_index = 0;
  ControllerEpoch controller_epoch{};
  BrokerId leader = no_broker;
  LeaderEpoch leader_epoch{};
  std::vector<BrokerId> isr{};
  std::int32_t partition_epoch = 0;  // the version of the state's znode
  std::vector<BrokerId> replicas{};
  bool is_new = false;
  std::vector<BrokerId> adding_replicas{};
  std::vector<BrokerId> removing_replicas{};
  std::int8_t leader_recovery_state = 0;  // 1: elected uncleanly, and has to recover
  std::string topic_name{};               // only in ungrouped_partition_states
  bool operator==(const LeaderAndIsrPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    seldom(io, {.until = 1, .ignorable = true}, "topic_name", topic_name);
    io("partition_index", partition_index);
    io("controller_epoch", controller_epoch);
    io("leader", leader);
    io("leader_epoch", leader_epoch);
    io("isr", isr);
    io("partition_epoch", partition_epoch);
    io("replicas", replicas);
    seldom(io, {.since = 3, .ignorable = true}, "adding_replicas", adding_replicas);
    seldom(io, {.since = 3, .ignorable = true}, "removing_replicas", removing_replicas);
    ignorable_since(io, 1, "is_new", is_new);
    seldom(io, {.since = 6}, "leader_recovery_state", leader_recovery_state);
  }
};

struct LeaderAndIsrTopic {
  std::string topic_name{};
  Uuid topic_id{};
  std::vector<LeaderAndIsrPartition> partition_states{};
  bool operator==(const LeaderAndIsrTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    io("topic_name", topic_name);
    ignorable_since(io, 5, "topic_id", topic_id);
    io("partition_states", partition_states);
  }
};

struct LiveLeader {
  BrokerId broker_id{};
  std::string host_name{};
  std::int32_t port = 0;
  bool operator==(const LiveLeader&) const = default;
  LOGQUAKE_FIELDS(broker_id, host_name, port);
};

struct LeaderAndIsrResponse;

/// Type 0: some partitions; 1: all that the broker has, the rest is to be deleted. Versions 0 and 1
/// do not group the partitions by topic.
struct LeaderAndIsrRequest {
  static constexpr ApiKey api_key = ApiKey::leader_and_isr;
  using Response = LeaderAndIsrResponse;

  BrokerId controller_id{};
  ControllerEpoch controller_epoch{};
  BrokerEpoch broker_epoch = no_broker_epoch;
  std::int8_t type = 0;
  std::vector<LeaderAndIsrTopic> topic_states{};
  std::vector<LiveLeader> live_leaders{};
  bool is_kraft_controller = false;
  std::vector<LeaderAndIsrPartition> ungrouped_partition_states{};
  bool operator==(const LeaderAndIsrRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("controller_id", controller_id);
    seldom(io, {.since = 7}, "is_kraft_controller", is_kraft_controller);
    io("controller_epoch", controller_epoch);
    ignorable_since(io, 2, "broker_epoch", broker_epoch);
    since(io, 5, "type", type);
    seldom(io, {.until = 1}, "ungrouped_partition_states", ungrouped_partition_states);
    since(io, 2, "topic_states", topic_states);
    io("live_leaders", live_leaders);
  }
};

struct PartitionError {
  std::string topic_name{};
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  bool operator==(const PartitionError&) const = default;
  template <class Io>
  void io(Io& io) {
    // LeaderAndIsr names the topic around it from version 5 on. StopReplica ends with version 4.
    versioned(io, {.until = 4, .ignorable = true}, "topic_name", topic_name);
    io("partition_index", partition_index);
    io("error_code", error_code);
  }
};

struct LeaderAndIsrTopicError {
  Uuid topic_id{};
  std::vector<PartitionError> partition_errors{};
  bool operator==(const LeaderAndIsrTopicError&) const = default;
  LOGQUAKE_FIELDS(topic_id, partition_errors);
};

/// Versions up to 4 have the errors one by one, later ones by topic id.
struct LeaderAndIsrResponse {
  ErrorCode error_code{};
  std::vector<PartitionError> partition_errors{};
  std::vector<LeaderAndIsrTopicError> topics{};
  bool operator==(const LeaderAndIsrResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    versioned(io, {.until = 4}, "partition_errors", partition_errors);
    seldom(io, {.since = 5}, "topics", topics);
  }
};

struct StopReplicaPartition {
  std::int32_t partition_index = 0;
  LeaderEpoch leader_epoch = no_leader_epoch;
  bool delete_partition = false;
  bool operator==(const StopReplicaPartition&) const = default;
  LOGQUAKE_FIELDS(partition_index, leader_epoch, delete_partition);
};

struct StopReplicaTopic {
  std::string topic_name{};
  std::vector<StopReplicaPartition> partition_states{};
  bool operator==(const StopReplicaTopic&) const = default;
  LOGQUAKE_FIELDS(topic_name, partition_states);
};

/// The form of version 0.
struct StopReplicaPartitionV0 {
  std::string topic_name{};
  std::int32_t partition_index = 0;
  bool operator==(const StopReplicaPartitionV0&) const = default;
  LOGQUAKE_FIELDS(topic_name, partition_index);
};

/// The form of versions 1 and 2.
struct StopReplicaTopicV1 {
  std::string name{};
  std::vector<std::int32_t> partition_indexes{};
  bool operator==(const StopReplicaTopicV1&) const = default;
  LOGQUAKE_FIELDS(name, partition_indexes);
};

struct StopReplicaResponse;

/// Up to version 2 one word, `delete_partitions`, holds for all partitions.
struct StopReplicaRequest {
  static constexpr ApiKey api_key = ApiKey::stop_replica;
  using Response = StopReplicaResponse;

  BrokerId controller_id{};
  ControllerEpoch controller_epoch{};
  BrokerEpoch broker_epoch = no_broker_epoch;
  std::vector<StopReplicaTopic> topic_states{};
  bool is_kraft_controller = false;
  bool delete_partitions = false;
  std::vector<StopReplicaPartitionV0> ungrouped_partitions{};
  std::vector<StopReplicaTopicV1> topics{};
  bool operator==(const StopReplicaRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("controller_id", controller_id);
    seldom(io, {.since = 4}, "is_kraft_controller", is_kraft_controller);
    io("controller_epoch", controller_epoch);
    ignorable_since(io, 1, "broker_epoch", broker_epoch);
    seldom(io, {.until = 2}, "delete_partitions", delete_partitions);
    seldom(io, {.until = 0}, "ungrouped_partitions", ungrouped_partitions);
    seldom(io, {.since = 1, .until = 2}, "topics", topics);
    since(io, 3, "topic_states", topic_states);
  }
};

struct StopReplicaResponse {
  ErrorCode error_code{};
  std::vector<PartitionError> partition_errors{};
  bool operator==(const StopReplicaResponse&) const = default;
  LOGQUAKE_FIELDS(error_code, partition_errors);
};

struct UpdateMetadataPartition {
  std::int32_t partition_index = 0;
  ControllerEpoch controller_epoch{};
  BrokerId leader = no_broker;  // -2 while the topic is being deleted
  LeaderEpoch leader_epoch{};
  std::vector<BrokerId> isr{};
  std::int32_t zk_version = 0;
  std::vector<BrokerId> replicas{};
  std::vector<BrokerId> offline_replicas{};
  std::string topic_name{};  // only in ungrouped_partition_states
  bool operator==(const UpdateMetadataPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    seldom(io, {.until = 4, .ignorable = true}, "topic_name", topic_name);
    io("partition_index", partition_index);
    io("controller_epoch", controller_epoch);
    io("leader", leader);
    io("leader_epoch", leader_epoch);
    io("isr", isr);
    io("zk_version", zk_version);
    io("replicas", replicas);
    ignorable_since(io, 4, "offline_replicas", offline_replicas);
  }
};

struct UpdateMetadataTopic {
  std::string topic_name{};
  Uuid topic_id{};
  std::vector<UpdateMetadataPartition> partition_states{};
  bool operator==(const UpdateMetadataTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    io("topic_name", topic_name);
    ignorable_since(io, 7, "topic_id", topic_id);
    io("partition_states", partition_states);
  }
};

struct UpdateMetadataEndpoint {
  std::int32_t port = 0;
  std::string host{};
  std::string listener{};
  std::int16_t security_protocol = 0;
  bool operator==(const UpdateMetadataEndpoint&) const = default;
  template <class Io>
  void io(Io& io) {
    io("port", port);
    io("host", host);
    ignorable_since(io, 3, "listener", listener);
    io("security_protocol", security_protocol);
  }
};

struct UpdateMetadataBroker {
  BrokerId id{};
  std::vector<UpdateMetadataEndpoint> endpoints{};
  std::optional<std::string> rack{};
  std::string v0_host{};  // all that version 0 knows of endpoints
  std::int32_t v0_port = 0;
  bool operator==(const UpdateMetadataBroker&) const = default;
  template <class Io>
  void io(Io& io) {
    io("id", id);
    seldom(io, {.until = 0, .ignorable = true}, "v0_host", v0_host);
    seldom(io, {.until = 0, .ignorable = true}, "v0_port", v0_port);
    ignorable_since(io, 1, "endpoints", endpoints);
    ignorable_since(io, 2, "rack", rack);
  }
};

struct UpdateMetadataResponse;

/// Versions up to 4 do not group the partitions by topic.
struct UpdateMetadataRequest {
  static constexpr ApiKey api_key = ApiKey::update_metadata;
  using Response = UpdateMetadataResponse;

  BrokerId controller_id{};
  ControllerEpoch controller_epoch{};
  BrokerEpoch broker_epoch = no_broker_epoch;
  std::vector<UpdateMetadataTopic> topic_states{};
  std::vector<UpdateMetadataBroker> live_brokers{};
  bool is_kraft_controller = false;
  std::int8_t type = 0;
  std::vector<UpdateMetadataPartition> ungrouped_partition_states{};
  bool operator==(const UpdateMetadataRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("controller_id", controller_id);
    seldom(io, {.since = 8}, "is_kraft_controller", is_kraft_controller);
    seldom(io, {.since = 8, .tag = 0}, "type", type);
    io("controller_epoch", controller_epoch);
    ignorable_since(io, 5, "broker_epoch", broker_epoch);
    seldom(io, {.until = 4}, "ungrouped_partition_states", ungrouped_partition_states);
    since(io, 5, "topic_states", topic_states);
    io("live_brokers", live_brokers);
  }
};

struct UpdateMetadataResponse {
  ErrorCode error_code{};
  bool operator==(const UpdateMetadataResponse&) const = default;
  LOGQUAKE_FIELDS(error_code);
};

struct ControlledShutdownResponse;

struct ControlledShutdownRequest {
  static constexpr ApiKey api_key = ApiKey::controlled_shutdown;
  using Response = ControlledShutdownResponse;

  BrokerId broker_id{};
  BrokerEpoch broker_epoch = no_broker_epoch;
  bool operator==(const ControlledShutdownRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("broker_id", broker_id);
    ignorable_since(io, 2, "broker_epoch", broker_epoch);
  }
};

struct RemainingPartition {
  std::string topic_name{};
  std::int32_t partition_index = 0;
  bool operator==(const RemainingPartition&) const = default;
  LOGQUAKE_FIELDS(topic_name, partition_index);
};

struct ControlledShutdownResponse {
  ErrorCode error_code{};
  std::vector<RemainingPartition> remaining_partitions{};
  bool operator==(const ControlledShutdownResponse&) const = default;
  LOGQUAKE_FIELDS(error_code, remaining_partitions);
};

}  // namespace logquake::kafka
