// The ACLs of a cluster, and the decisions of Kafka's StandardAuthorizer. Source: K-SEC-4.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/acls.h"
#include "models/security/security_config.h"

namespace logquake::kafka {

inline constexpr std::string_view cluster_resource = "kafka-cluster";

/// What one principal may do. Later changes of the ACLs do not affect it.
struct Permissions {
  std::string principal;
  bool is_unrestricted = false;  // a super user, or there is no authorizer
  bool allows_if_no_acl = false;
  std::shared_ptr<const std::vector<AclBinding>> acls;

  /// Every client counts as coming from 127.0.0.1: journals do not record addresses.
  bool allow(AclOperation operation, AclResource type = AclResource::cluster,
             std::string_view name = cluster_resource) const;
  bool allow_on_some_topic(AclOperation operation) const;
};

class Authorizer {
 public:
  Permissions permissions_of(const std::string& principal, const SecurityConfig& config) const;

  /// Errors in the responses: SECURITY_DISABLED, CLUSTER_AUTHORIZATION_FAILED, INVALID_REQUEST.
  DescribeAclsResponse handle(const DescribeAclsRequest& request, const std::string& principal,
                              const SecurityConfig& config) const;
  CreateAclsResponse handle(const CreateAclsRequest& request, const std::string& principal,
                            const SecurityConfig& config);
  DeleteAclsResponse handle(const DeleteAclsRequest& request, const std::string& principal,
                            const SecurityConfig& config);

 private:
  using Acls = std::vector<AclBinding>;

  Outcome<> admit(AclOperation operation, const std::string& principal,
                  const SecurityConfig& config) const;

  std::shared_ptr<const Acls> acls_ = std::make_shared<Acls>();
};

}  // namespace logquake::kafka
