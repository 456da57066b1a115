// CreateTopics, DeleteTopics, DescribeConfigs. Source: K-API-19, 20, 32/44, K-MSG-19, 20, 32.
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

struct CreatableReplicaAssignment {
  std::int32_t partition_index = 0;
  std::vector<BrokerId> broker_ids{};
  bool operator==(const CreatableReplicaAssignment&) const = default;
  LOGQUAKE_FIELDS(partition_index, broker_ids);
};

struct CreatableTopicConfig {
  std::string name{};
  std::optional<std::string> value{};
  bool operator==(const CreatableTopicConfig&) const = default;
  LOGQUAKE_FIELDS(name, value);
};

/// Counts of -1 mean the broker's defaults (v4+); both counts are -1 beside an assignment.
struct CreatableTopic {
  std::string name{};
  std::int32_t num_partitions = -1;
  std::int16_t replication_factor = -1;
  std::vector<CreatableReplicaAssignment> assignments{};
  std::vector<CreatableTopicConfig> configs{};
  bool operator==(const CreatableTopic&) const = default;
  LOGQUAKE_FIELDS(name, num_partitions, replication_factor, assignments, configs);
};

struct CreateTopicsResponse;

struct CreateTopicsRequest {
  static constexpr ApiKey api_key = ApiKey::create_topics;
  using Response = CreateTopicsResponse;

  std::vector<CreatableTopic> topics{};
  std::int32_t timeout_ms = 60000;
  bool validate_only = false;
  bool operator==(const CreateTopicsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("topics", topics);
    io("timeout_ms", timeout_ms);
    since(io, 1, "validate_only", validate_only);
  }
};

/// A setting that a new topic has.
struct CreatedTopicConfig {
  std::string name{};
  std::optional<std::string> value{};
  bool read_only = false;
  std::int8_t config_source = -1;  // as in DescribedConfig
  bool is_sensitive = false;
  bool operator==(const CreatedTopicConfig&) const = default;
  LOGQUAKE_FIELDS(name, value, read_only, config_source, is_sensitive);
};

struct CreatableTopicResult {
  std::string name{};
  Uuid topic_id{};
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::int32_t num_partitions = -1;
  std::int16_t replication_factor = -1;
  ErrorCode topic_config_error_code{};  // why there are no configs
  std::optional<std::vector<CreatedTopicConfig>> configs{};
  bool operator==(const CreatableTopicResult&) const = default;
  template <class Io>
  void io(Io& io) {
    io("name", name);
    ignorable_since(io, 7, "topic_id", topic_id);
    io("error_code", error_code);
    ignorable_since(io, 1, "error_message", error_message);
    seldom(io, {.since = 5, .tag = 0, .ignorable = true}, "topic_config_error_code",
           topic_config_error_code);
    ignorable_since(io, 5, "num_partitions", num_partitions);
    ignorable_since(io, 5, "replication_factor", replication_factor);
    seldom(io, {.since = 5, .ignorable = true}, "configs", configs);
  }
};

struct CreateTopicsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<CreatableTopicResult> topics{};
  bool operator==(const CreateTopicsResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 2, "throttle_time_ms", throttle_time_ms);
    io("topics", topics);
  }
};

struct DeleteTopicsResponse;

/// By name, or by id without a name.
struct DeleteTopicState {
  std::optional<std::string> name{};
  Uuid topic_id{};
  bool operator==(const DeleteTopicState&) const = default;
  LOGQUAKE_FIELDS(name, topic_id);
};

/// Versions up to 5 name the topics; version 6 has `topics` instead.
struct DeleteTopicsRequest {
  static constexpr ApiKey api_key = ApiKey::delete_topics;
  using Response = DeleteTopicsResponse;

  std::vector<std::string> topic_names{};
  std::int32_t timeout_ms = 0;
  std::vector<DeleteTopicState> topics{};
  bool operator==(const DeleteTopicsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    seldom(io, {.since = 6}, "topics", topics);
    versioned(io, {.until = 5, .ignorable = true}, "topic_names", topic_names);
    io("timeout_ms", timeout_ms);
  }
};

struct DeletableTopicResult {
  std::string name{};
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  Uuid topic_id{};
  bool has_no_name = false;
  bool operator==(const DeletableTopicResult&) const = default;
  template <class Io>
  void io(Io& io) {
    nullable_text(io, 6, "name", name, has_no_name);
    seldom(io, {.since = 6, .ignorable = true}, "topic_id", topic_id);
    io("error_code", error_code);
    ignorable_since(io, 5, "error_message", error_message);
  }
};

struct DeleteTopicsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DeletableTopicResult> responses{};
  bool operator==(const DeleteTopicsResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 1, "throttle_time_ms", throttle_time_ms);
    io("responses", responses);
  }
};

/// Whose settings. Source: K-API-32/44.
enum class ConfigResourceType : std::int8_t {
  unknown = 0,
  topic = 2,
  broker = 4,
  broker_logger = 8,
  group = 32
};

/// No list of keys, or an empty one, means all.
struct DescribeConfigsResource {
  ConfigResourceType resource_type = ConfigResourceType::topic;
  std::string resource_name{};
  std::optional<std::vector<std::string>> configuration_keys{};
  bool operator==(const DescribeConfigsResource&) const = default;
  LOGQUAKE_FIELDS(resource_type, resource_name, configuration_keys);
};

struct DescribeConfigsResponse;

struct DescribeConfigsRequest {
  static constexpr ApiKey api_key = ApiKey::describe_configs;
  using Response = DescribeConfigsResponse;

  std::vector<DescribeConfigsResource> resources{};
  bool include_synonyms = false;
  bool include_documentation = false;
  bool operator==(const DescribeConfigsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("resources", resources);
    since(io, 1, "include_synonyms", include_synonyms);
    since(io, 3, "include_documentation", include_documentation);
  }
};

/// Another place where a setting has a value.
struct ConfigSynonym {
  std::string name{};
  std::optional<std::string> value{};
  std::int8_t source = 0;
  bool operator==(const ConfigSynonym&) const = default;
  LOGQUAKE_FIELDS(name, value, source);
};

struct DescribedConfig {
  std::string name{};
  std::optional<std::string> value{};
  bool read_only = false;
  std::int8_t config_source = -1;  // 1 topic, 2 this broker, 3 all, 4 its file, 5 default
  bool is_sensitive = false;
  std::int8_t config_type = 0;
  bool is_default = false;  // version 0 has this instead of the source
  std::vector<ConfigSynonym> synonyms{};
  std::optional<std::string> documentation{};
  bool operator==(const DescribedConfig&) const = default;
  template <class Io>
  void io(Io& io) {
    io("name", name);
    io("value", value);
    io("read_only", read_only);
    seldom(io, {.until = 0}, "is_default", is_default);
    ignorable_since(io, 1, "config_source", config_source);
    io("is_sensitive", is_sensitive);
    seldom(io, {.since = 1, .ignorable = true}, "synonyms", synonyms);
    ignorable_since(io, 3, "config_type", config_type);
    seldom(io, {.since = 3, .ignorable = true}, "documentation", documentation);
  }
};

struct DescribeConfigsResult {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  ConfigResourceType resource_type = ConfigResourceType::topic;
  std::string resource_name{};
  std::vector<DescribedConfig> configs{};
  bool operator==(const DescribeConfigsResult&) const = default;
  LOGQUAKE_FIELDS(error_code, error_message, resource_type, resource_name, configs);
};

struct DescribeConfigsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DescribeConfigsResult> results{};
  bool operator==(const DescribeConfigsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, results);
};

}  // namespace logquake::kafka
