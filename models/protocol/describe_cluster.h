// DescribeCluster: brokers and controller, without topics. Source: K-API-60, K-MSG-60.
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

/// Who is asked about: the endpoints of brokers or of KRaft controllers.
enum class EndpointType : std::int8_t { brokers = 1, controllers = 2 };

struct DescribeClusterResponse;

struct DescribeClusterRequest {
  static constexpr ApiKey api_key = ApiKey::describe_cluster;
  using Response = DescribeClusterResponse;

  bool include_cluster_authorized_operations = false;
  EndpointType endpoint_type = EndpointType::brokers;
  bool include_fenced_brokers = false;
  bool operator==(const DescribeClusterRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("include_cluster_authorized_operations", include_cluster_authorized_operations);
    since(io, 1, "endpoint_type", endpoint_type);
    seldom(io, {.since = 2}, "include_fenced_brokers", include_fenced_brokers);
  }
};

struct DescribeClusterBroker {
  BrokerId broker_id{};
  std::string host{};
  std::int32_t port = 0;
  std::optional<std::string> rack{};
  bool is_fenced = false;
  bool operator==(const DescribeClusterBroker&) const = default;
  template <class Io>
  void io(Io& io) {
    io("broker_id", broker_id);
    io("host", host);
    io("port", port);
    io("rack", rack);
    seldom(io, {.since = 2}, "is_fenced", is_fenced);
  }
};

struct DescribeClusterResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  EndpointType endpoint_type = EndpointType::brokers;
  std::string cluster_id{};
  BrokerId controller_id = no_broker;
  std::vector<DescribeClusterBroker> brokers{};
  std::int32_t cluster_authorized_operations = no_authorized_operations;
  bool operator==(const DescribeClusterResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("throttle_time_ms", throttle_time_ms);
    io("error_code", error_code);
    io("error_message", error_message);
    since(io, 1, "endpoint_type", endpoint_type);
    io("cluster_id", cluster_id);
    io("controller_id", controller_id);
    io("brokers", brokers);
    io("cluster_authorized_operations", cluster_authorized_operations);
  }
};

}  // namespace logquake::kafka
