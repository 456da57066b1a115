// SASL and ACLs for the real clients of one broker. Simulated clients and brokers are trusted.
#pragma once

#include <memory>
#include <string_view>

#include "models/protocol/envelope.h"
#include "models/security/authorizer.h"
#include "models/security/sasl_server.h"

namespace logquake::scenario {

/// All brokers of a run share it: a change takes effect everywhere at once, and no fault loses it.
struct ClusterSecurity {
  kafka::Authorizer authorizer;
  kafka::ScramUsers scram_users;
};

class BrokerSecurity {
 public:
  /// Adds the SCRAM users of the broker's `properties` to `cluster`.
  BrokerSecurity(const PropertiesText& properties, std::shared_ptr<ClusterSecurity> cluster);

  const kafka::SecurityConfig& config() const { return config_; }
  /// For a new connection. This object must outlive it.
  kafka::SaslServer sasl_server(bool is_kafka_4) const {
    return {config_, cluster_->scram_users, is_kafka_4};
  }
  kafka::Permissions permissions_of(const kafka::SaslServer& sasl) const {
    return cluster_->authorizer.permissions_of(sasl.principal(), config_);
  }
  /// Executes a request of kafka::adapter_apis and returns its response.
  sim::Payload execute(const kafka::RequestEnvelope& request, kafka::SaslServer& sasl);

 private:
  kafka::SecurityConfig config_;
  std::shared_ptr<ClusterSecurity> cluster_;
};

}  // namespace logquake::scenario
