// SCRAM's keys, and the credentials of a cluster. Source: RFC 5802, K-SEC-3.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "models/protocol/sasl.h"

namespace logquake::kafka {

/// Of "SCRAM-SHA-256" or "SCRAM-SHA-512"; otherwise unknown.
ScramMechanism scram_mechanism(std::string_view name);
Bytes scram_hash(ScramMechanism mechanism, ByteView bytes);

struct ScramCredential {
  ScramMechanism mechanism{};
  std::int32_t iterations = 0;
  Bytes salt{};
  Bytes salted_password{};

  /// With Kafka's default of 4096 iterations.
  static ScramCredential of(ScramMechanism mechanism, std::string_view password, Bytes salt);
  Bytes client_proof(std::string_view auth_message) const;
  Bytes server_signature(std::string_view auth_message) const;
};

class ScramUsers {
 public:
  /// Keeps a credential that exists. The salt depends only on the name, so that journals replay.
  void add(const std::string& user, ScramMechanism mechanism, std::string_view password);
  std::optional<ScramCredential> find(const std::string& user, ScramMechanism mechanism) const;

  /// Unless `is_allowed`, both answer CLUSTER_AUTHORIZATION_FAILED.
  AlterUserScramCredentialsResponse alter(const AlterUserScramCredentialsRequest& request,
                                          bool is_allowed);
  DescribeUserScramCredentialsResponse describe(const DescribeUserScramCredentialsRequest& request,
                                                bool is_allowed) const;

 private:
  Error apply(const ScramDeletion& deletion);
  Error apply(const ScramUpsertion& upsertion);

  std::map<std::string, std::map<ScramMechanism, ScramCredential>> users_;
};

}  // namespace logquake::kafka
