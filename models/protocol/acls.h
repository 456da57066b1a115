// DescribeAcls, CreateAcls and DeleteAcls. Source: K-SEC-4.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

enum class AclResource : std::int8_t {
  unknown,
  any,
  topic,
  group,
  cluster,
  transactional_id,
  delegation_token,
  user
};
enum class AclPattern : std::int8_t { unknown, any, match, literal, prefixed };
enum class AclPermission : std::int8_t { unknown, any, deny, allow };
enum class AclOperation : std::int8_t {
  unknown,
  any,
  all,
  read,
  write,
  create,
  remove,
  alter,
  describe,
  cluster_action,
  describe_configs,
  alter_configs,
  idempotent_write,
  create_tokens,
  describe_tokens,
  two_phase_commit
};

struct AclBinding {
  AclResource resource_type{};
  std::string resource_name{};
  AclPattern pattern_type = AclPattern::literal;
  std::string principal{};
  std::string host{};
  AclOperation operation{};
  AclPermission permission{};
  bool operator==(const AclBinding&) const = default;
  template <class Io>
  void io(Io& io) {
    io("resource_type", resource_type);
    io("resource_name", resource_name);
    since(io, 1, "pattern_type", pattern_type);
    io("principal", principal);
    io("host", host);
    io("operation", operation);
    io("permission", permission);
  }
};

/// An absent name, principal or host matches any.
struct AclFilter {
  AclResource resource_type{};
  std::optional<std::string> resource_name{};
  AclPattern pattern_type = AclPattern::literal;
  std::optional<std::string> principal{};
  std::optional<std::string> host{};
  AclOperation operation{};
  AclPermission permission{};
  bool operator==(const AclFilter&) const = default;
  template <class Io>
  void io(Io& io) {
    io("resource_type", resource_type);
    io("resource_name", resource_name);
    since(io, 1, "pattern_type", pattern_type);
    io("principal", principal);
    io("host", host);
    io("operation", operation);
    io("permission", permission);
  }
};

struct AclEntry {
  std::string principal{};
  std::string host{};
  AclOperation operation{};
  AclPermission permission{};
  bool operator==(const AclEntry&) const = default;
  LOGQUAKE_FIELDS(principal, host, operation, permission);
};

struct ResourceAcls {
  AclResource resource_type{};
  std::string resource_name{};
  AclPattern pattern_type = AclPattern::literal;
  std::vector<AclEntry> acls{};
  bool operator==(const ResourceAcls&) const = default;
  template <class Io>
  void io(Io& io) {
    io("resource_type", resource_type);
    io("resource_name", resource_name);
    since(io, 1, "pattern_type", pattern_type);
    io("acls", acls);
  }
};

struct DescribeAclsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<ResourceAcls> resources{};
  bool operator==(const DescribeAclsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, resources);
};

struct DescribeAclsRequest {
  static constexpr ApiKey api_key{29};
  using Response = DescribeAclsResponse;
  AclFilter filter{};
  bool operator==(const DescribeAclsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    filter.io(io);
  }
};

struct CreatedAcl {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const CreatedAcl&) const = default;
  LOGQUAKE_FIELDS(error_code, error_message);
};

struct CreateAclsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<CreatedAcl> results{};
  bool operator==(const CreateAclsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, results);
};

struct CreateAclsRequest {
  static constexpr ApiKey api_key{30};
  using Response = CreateAclsResponse;
  std::vector<AclBinding> creations{};
  bool operator==(const CreateAclsRequest&) const = default;
  LOGQUAKE_FIELDS(creations);
};

struct DeletedAcl {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  AclBinding acl{};
  bool operator==(const DeletedAcl&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    io("error_message", error_message);
    acl.io(io);
  }
};

struct AclFilterResult {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<DeletedAcl> matching_acls{};
  bool operator==(const AclFilterResult&) const = default;
  LOGQUAKE_FIELDS(error_code, error_message, matching_acls);
};

struct DeleteAclsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<AclFilterResult> filter_results{};
  bool operator==(const DeleteAclsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, filter_results);
};

struct DeleteAclsRequest {
  static constexpr ApiKey api_key{31};
  using Response = DeleteAclsResponse;
  std::vector<AclFilter> filters{};
  bool operator==(const DeleteAclsRequest&) const = default;
  LOGQUAKE_FIELDS(filters);
};

}  // namespace logquake::kafka
