#include "scenarios/kafka/wire/broker_security.h"

#include <vector>

#include "models/protocol/client_quotas.h"

namespace logquake::scenario {

BrokerSecurity::BrokerSecurity(const PropertiesText& properties,
                               std::shared_ptr<ClusterSecurity> cluster)
    : config_(kafka::read_security(properties)), cluster_(std::move(cluster)) {
  for (const auto& [name, users] : config_.mechanisms) {
    const auto mechanism = kafka::scram_mechanism(name);
    if (mechanism == kafka::ScramMechanism::unknown) continue;
    for (const auto& [user, password] : users) cluster_->scram_users.add(user, mechanism, password);
  }
}

sim::Payload BrokerSecurity::execute(const kafka::RequestEnvelope& request,
                                     kafka::SaslServer& sasl) {
  using kafka::AclOperation;
  const auto& body = request.body;
  if (const auto* asked = body.as<kafka::SaslHandshakeRequest>())
    return sasl.handshake(*asked, request.api_version);
  if (const auto* asked = body.as<kafka::SaslAuthenticateRequest>())
    return sasl.authenticate(text_of(asked->auth_bytes));
  const auto may = permissions_of(sasl);
  if (const auto* asked = body.as<kafka::DescribeAclsRequest>())
    return cluster_->authorizer.handle(*asked, may.principal, config_);
  if (const auto* asked = body.as<kafka::CreateAclsRequest>())
    return cluster_->authorizer.handle(*asked, may.principal, config_);
  if (const auto* asked = body.as<kafka::DeleteAclsRequest>())
    return cluster_->authorizer.handle(*asked, may.principal, config_);
  if (const auto* asked = body.as<kafka::DescribeUserScramCredentialsRequest>())
    return cluster_->scram_users.describe(*asked, may.allow(AclOperation::describe));
  if (const auto* asked = body.as<kafka::AlterUserScramCredentialsRequest>())
    return cluster_->scram_users.alter(*asked, may.allow(AclOperation::alter));
  if (!may.allow(AclOperation::describe_configs))
    return kafka::DescribeClientQuotasResponse{.error_code =
                                                   kafka::ErrorCode::cluster_authorization_failed};
  return kafka::DescribeClientQuotasResponse{.entries = std::vector<kafka::QuotaEntry>()};
}

}  // namespace logquake::scenario
