#include "models/security/authorizer.h"

#include <algorithm>
#include <array>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

bool covers(const AclBinding& acl, std::string_view name) {
  if (acl.pattern_type == AclPattern::prefixed) return name.starts_with(acl.resource_name);
  return acl.resource_name == name || acl.resource_name == "*";
}

bool implies(AclOperation allowed, AclOperation asked) {
  if (asked == AclOperation::describe_configs) return allowed == AclOperation::alter_configs;
  return asked == AclOperation::describe &&
         contains(std::array{AclOperation::read, AclOperation::write, AclOperation::remove,
                             AclOperation::alter},
                  allowed);
}

bool matches(const AclFilter& filter, const AclBinding& acl) {
  const auto fits = [](auto wanted, auto found) {
    return wanted == decltype(wanted)::any || wanted == found;
  };
  const auto& name = filter.resource_name;
  const bool is_named =
      filter.pattern_type == AclPattern::match
          ? !name || covers(acl, *name)
          : fits(filter.pattern_type, acl.pattern_type) && (!name || *name == acl.resource_name);
  return is_named && fits(filter.resource_type, acl.resource_type) &&
         fits(filter.operation, acl.operation) && fits(filter.permission, acl.permission) &&
         filter.principal.value_or(acl.principal) == acl.principal &&
         filter.host.value_or(acl.host) == acl.host;
}

Outcome<> validate(const AclBinding& acl) {
  const auto invalid = [](std::string why) {
    return Error{ErrorCode::invalid_request, std::move(why)};
  };
  if (acl.resource_type <= AclResource::any || acl.resource_type > AclResource::user)
    return invalid("Invalid resourceType");
  if (acl.pattern_type != AclPattern::literal && acl.pattern_type != AclPattern::prefixed)
    return invalid("Invalid patternType");
  if (acl.operation <= AclOperation::any || acl.operation > AclOperation::two_phase_commit)
    return invalid("Invalid operation");
  if (acl.permission != AclPermission::allow && acl.permission != AclPermission::deny)
    return invalid("Invalid permissionType");
  if (acl.resource_type == AclResource::cluster && acl.resource_name != cluster_resource)
    return invalid(format("The only valid name for the CLUSTER resource is {}", cluster_resource));
  if (acl.resource_name.empty()) return invalid("Invalid empty resource name");
  if (!contains(acl.principal, ':'))
    return invalid(
        format("Could not parse principal from `{:.200}` (no colon is present separating the "
               "principal type from the principal name)",
               acl.principal));
  return {};
}

}  // namespace

bool Permissions::allow(AclOperation operation, AclResource type, std::string_view name) const {
  if (is_unrestricted) return true;
  bool has_acl = false;
  bool is_allowed = false;
  for (const auto& acl : *acls) {
    if (acl.resource_type != type || !covers(acl, name)) continue;
    has_acl = true;
    if (acl.principal != principal && acl.principal != "User:*") continue;
    if (acl.host != "*" && acl.host != "127.0.0.1") continue;
    const bool is_named = acl.operation == operation || acl.operation == AclOperation::all;
    if (acl.permission == AclPermission::allow) {
      is_allowed = is_allowed || is_named || implies(acl.operation, operation);
    } else if (is_named) {
      return false;
    }
  }
  return has_acl ? is_allowed : allows_if_no_acl;
}

bool Permissions::allow_on_some_topic(AclOperation operation) const {
  // No topic has a "?" in its name, so it stands for a name that no narrower ACL covers.
  return allow(operation, AclResource::topic, "?") ||
         std::ranges::any_of(*acls, [&](const AclBinding& acl) {
           return allow(operation, AclResource::topic,
                        acl.resource_name + (acl.pattern_type == AclPattern::prefixed ? "?" : ""));
         });
}

Permissions Authorizer::permissions_of(const std::string& principal,
                                       const SecurityConfig& config) const {
  return {principal, !config.has_authorizer || config.super_users.contains(principal),
          config.allows_if_no_acl, acls_};
}

Outcome<> Authorizer::admit(AclOperation operation, const std::string& principal,
                            const SecurityConfig& config) const {
  if (!config.has_authorizer)
    return Error{ErrorCode::security_disabled, "No Authorizer is configured on the broker"};
  if (permissions_of(principal, config).allow(operation)) return {};
  return Error{ErrorCode::cluster_authorization_failed, "Cluster authorization failed."};
}

DescribeAclsResponse Authorizer::handle(const DescribeAclsRequest& request,
                                        const std::string& principal,
                                        const SecurityConfig& config) const {
  if (const auto admitted = admit(AclOperation::describe, principal, config); !admitted)
    return {.error_code = admitted.error().code, .error_message = admitted.error().message};
  DescribeAclsResponse response;
  auto& resources = response.resources;
  for (const auto& acl : *acls_) {
    if (!matches(request.filter, acl)) continue;
    auto own = std::ranges::find_if(resources, [&](const ResourceAcls& each) {
      return each.resource_type == acl.resource_type && each.resource_name == acl.resource_name &&
             each.pattern_type == acl.pattern_type;
    });
    if (own == resources.end())
      own = resources.insert(own, {acl.resource_type, acl.resource_name, acl.pattern_type});
    own->acls.push_back({acl.principal, acl.host, acl.operation, acl.permission});
  }
  return response;
}

CreateAclsResponse Authorizer::handle(const CreateAclsRequest& request,
                                      const std::string& principal, const SecurityConfig& config) {
  const auto admitted = admit(AclOperation::alter, principal, config);
  auto next = std::make_shared<Acls>(*acls_);
  CreateAclsResponse response;
  for (const auto& acl : request.creations) {
    auto& result = response.results.emplace_back();
    if (const auto valid = admitted ? validate(acl) : admitted; !valid) {
      result = {valid.error().code, valid.error().message};
    } else if (!contains(*next, acl)) {
      next->push_back(acl);
    }
  }
  acls_ = std::move(next);
  return response;
}

DeleteAclsResponse Authorizer::handle(const DeleteAclsRequest& request,
                                      const std::string& principal, const SecurityConfig& config) {
  const auto admitted = admit(AclOperation::alter, principal, config);
  auto next = std::make_shared<Acls>(*acls_);
  DeleteAclsResponse response;
  for (const auto& filter : request.filters) {
    auto& result = response.filter_results.emplace_back();
    if (!admitted) {
      result = {admitted.error().code, admitted.error().message};
      continue;
    }
    for (const auto& acl : *acls_) {
      if (matches(filter, acl)) result.matching_acls.push_back({.acl = acl});
    }
    std::erase_if(*next, [&](const AclBinding& acl) { return matches(filter, acl); });
  }
  acls_ = std::move(next);
  return response;
}

}  // namespace logquake::kafka
