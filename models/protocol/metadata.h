// Metadata: who is alive, who leads what. Source: K-API-3a to 3e, K-MSG-3.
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

/// By name, or by id without a name.
struct MetadataRequestTopic {
  std::string name{};
  Uuid topic_id{};
  bool has_no_name = false;
  bool operator==(const MetadataRequestTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    seldom(io, {.since = 10, .ignorable = true}, "topic_id", topic_id);
    nullable_text(io, 10, "name", name, has_no_name);
  }
};

struct MetadataResponse;

/// No list means all topics, an empty list none (v1+).
struct MetadataRequest {
  static constexpr ApiKey api_key = ApiKey::metadata;
  using Response = MetadataResponse;

  std::optional<std::vector<MetadataRequestTopic>> topics{};
  bool allow_auto_topic_creation = true;
  bool include_cluster_authorized_operations = false;
  bool include_topic_authorized_operations = false;
  bool operator==(const MetadataRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.nullable_since = 1}, "topics", topics);
    since(io, 4, "allow_auto_topic_creation", allow_auto_topic_creation);
    seldom(io, {.since = 8, .until = 10}, "include_cluster_authorized_operations",
           include_cluster_authorized_operations);
    seldom(io, {.since = 8}, "include_topic_authorized_operations",
           include_topic_authorized_operations);
  }
};

struct MetadataBroker {
  BrokerId node_id{};
  std::string host{};
  std::int32_t port = 0;
  std::optional<std::string> rack{};
  bool operator==(const MetadataBroker&) const = default;
  template <class Io>
  void io(Io& io) {
    io("node_id", node_id);
    io("host", host);
    io("port", port);
    ignorable_since(io, 1, "rack", rack);
  }
};

struct MetadataPartition {
  ErrorCode error_code{};
  std::int32_t partition_index = 0;
  BrokerId leader_id = no_broker;
  LeaderEpoch leader_epoch = no_leader_epoch;
  std::vector<BrokerId> replica_nodes{};
  std::vector<BrokerId> isr_nodes{};
  std::vector<BrokerId> offline_replicas{};
  bool operator==(const MetadataPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    io("partition_index", partition_index);
    io("leader_id", leader_id);
    ignorable_since(io, 7, "leader_epoch", leader_epoch);
    io("replica_nodes", replica_nodes);
    io("isr_nodes", isr_nodes);
    ignorable_since(io, 5, "offline_replicas", offline_replicas);
  }
};

struct MetadataTopic {
  ErrorCode error_code{};
  std::string name{};
  Uuid topic_id{};
  bool is_internal = false;
  std::vector<MetadataPartition> partitions{};
  std::int32_t topic_authorized_operations = no_authorized_operations;
  bool has_no_name = false;
  bool operator==(const MetadataTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    nullable_text(io, 12, "name", name, has_no_name);
    ignorable_since(io, 10, "topic_id", topic_id);
    ignorable_since(io, 1, "is_internal", is_internal);
    io("partitions", partitions);
    seldom(io, {.since = 8}, "topic_authorized_operations", topic_authorized_operations,
           no_authorized_operations);
  }
};

struct MetadataResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<MetadataBroker> brokers{};
  std::optional<std::string> cluster_id{};
  BrokerId controller_id = no_broker;
  std::vector<MetadataTopic> topics{};
  std::int32_t cluster_authorized_operations = no_authorized_operations;
  ErrorCode error_code{};
  bool operator==(const MetadataResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 3, "throttle_time_ms", throttle_time_ms);
    io("brokers", brokers);
    ignorable_since(io, 2, "cluster_id", cluster_id);
    ignorable_since(io, 1, "controller_id", controller_id);
    io("topics", topics);
    seldom(io, {.since = 8, .until = 10}, "cluster_authorized_operations",
           cluster_authorized_operations, no_authorized_operations);
    seldom(io, {.since = 13, .ignorable = true}, "error_code", error_code);
  }
};

}  // namespace logquake::kafka
