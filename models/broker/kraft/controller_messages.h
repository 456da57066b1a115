// What brokers ask of the active controller. Admin requests are forwarded in a parsed form.
// Source: K-KR-30, K-KR-31, K-KR-36.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/broker/kraft/metadata_state.h"
#include "models/protocol/alter_partition.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/describe_quorum.h"

namespace logquake::kafka::kraft {

struct BrokerRegistration {
  BrokerRecord broker{};
  BrokerEpoch previous_epoch = no_broker_epoch;
  bool operator==(const BrokerRegistration&) const = default;
  LOGQUAKE_FIELDS(broker, previous_epoch);
};

struct BrokerHeartbeat {
  BrokerId broker{};
  BrokerEpoch epoch{};
  std::int64_t metadata_end = 0;
  bool wants_fence = false;
  bool wants_shutdown = false;
  bool operator==(const BrokerHeartbeat&) const = default;
  LOGQUAKE_FIELDS(broker, epoch, metadata_end, wants_fence, wants_shutdown);
};

struct CreateTopic {
  TopicRecord topic{};
  ConfigRecord config{};
  std::vector<PartitionRecord> partitions{};
  bool operator==(const CreateTopic&) const = default;
  LOGQUAKE_FIELDS(topic, config, partitions);
};

struct DeleteTopic {
  std::string topic{};
  bool operator==(const DeleteTopic&) const = default;
  LOGQUAKE_FIELDS(topic);
};

struct GrowTopic {
  CreatePartitionsTopic wanted{};
  bool validate_only = false;
  bool operator==(const GrowTopic&) const = default;
  LOGQUAKE_FIELDS(wanted, validate_only);
};

struct ReadConfig {
  std::string entity{};
  bool operator==(const ReadConfig&) const = default;
  LOGQUAKE_FIELDS(entity);
};

struct ElectLeader {
  TopicPartition partition{};
  bool is_unclean = false;
  bool operator==(const ElectLeader&) const = default;
  LOGQUAKE_FIELDS(partition, is_unclean);
};

struct Reassign {
  TopicPartition partition{};
  std::optional<Replicas> target{};  // nothing: cancel
  bool operator==(const Reassign&) const = default;
  LOGQUAKE_FIELDS(partition, target);
};

inline constexpr std::int64_t producer_id_block = 1000;  // K-KR-39

struct AllocateIds {
  BrokerId broker{};
  bool operator==(const AllocateIds&) const = default;
  LOGQUAKE_FIELDS(broker);
};

struct ControllerReply {
  ErrorCode error{};
  std::string message{};
  std::int64_t value =
      0;  // a broker epoch, producer id, leader or count. Of a heartbeat: 1 to shut down
  std::int64_t metadata_end = 0;  // the log up to here shows the result
  ConfigRecord config{};
  AlterPartitionResponse altered{};
  QuorumPartition quorum{};
  bool operator==(const ControllerReply&) const = default;
  LOGQUAKE_FIELDS(error, message, value, metadata_end, config, altered, quorum);
};

}  // namespace logquake::kafka::kraft
