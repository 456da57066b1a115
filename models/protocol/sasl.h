// The SASL exchange and the administration of SCRAM credentials. Source: K-SEC-1 to 3.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/versions.h"
#include "sim/base/bytes.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct SaslHandshakeResponse {
  ErrorCode error_code{};
  std::vector<std::string> mechanisms{};
  bool operator==(const SaslHandshakeResponse&) const = default;
  LOGQUAKE_FIELDS(error_code, mechanisms);
};

struct SaslHandshakeRequest {
  static constexpr ApiKey api_key{17};
  using Response = SaslHandshakeResponse;
  std::string mechanism{};
  bool operator==(const SaslHandshakeRequest&) const = default;
  LOGQUAKE_FIELDS(mechanism);
};

struct SaslAuthenticateResponse {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  Bytes auth_bytes{};
  std::int64_t session_lifetime_ms = 0;
  bool operator==(const SaslAuthenticateResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    io("error_message", error_message);
    io("auth_bytes", auth_bytes);
    ignorable_since(io, 1, "session_lifetime_ms", session_lifetime_ms);
  }
};

struct SaslAuthenticateRequest {
  static constexpr ApiKey api_key{36};
  using Response = SaslAuthenticateResponse;
  Bytes auth_bytes{};
  bool operator==(const SaslAuthenticateRequest&) const = default;
  LOGQUAKE_FIELDS(auth_bytes);
};

enum class ScramMechanism : std::int8_t { unknown, sha_256, sha_512 };

struct ScramUser {
  std::string name{};
  bool operator==(const ScramUser&) const = default;
  LOGQUAKE_FIELDS(name);
};

struct ScramCredentialInfo {
  ScramMechanism mechanism{};
  std::int32_t iterations = 0;
  bool operator==(const ScramCredentialInfo&) const = default;
  LOGQUAKE_FIELDS(mechanism, iterations);
};

struct DescribedScramUser {
  std::string user{};
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<ScramCredentialInfo> credential_infos{};
  bool operator==(const DescribedScramUser&) const = default;
  LOGQUAKE_FIELDS(user, error_code, error_message, credential_infos);
};

struct DescribeUserScramCredentialsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<DescribedScramUser> results{};
  bool operator==(const DescribeUserScramCredentialsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, results);
};

struct DescribeUserScramCredentialsRequest {
  static constexpr ApiKey api_key{50};
  using Response = DescribeUserScramCredentialsResponse;
  std::optional<std::vector<ScramUser>> users{};
  bool operator==(const DescribeUserScramCredentialsRequest&) const = default;
  LOGQUAKE_FIELDS(users);
};

struct ScramDeletion {
  std::string user{};
  ScramMechanism mechanism{};
  bool operator==(const ScramDeletion&) const = default;
  LOGQUAKE_FIELDS(user, mechanism);
};

struct ScramUpsertion {
  std::string user{};
  ScramMechanism mechanism{};
  std::int32_t iterations = 0;
  Bytes salt{};
  Bytes salted_password{};
  bool operator==(const ScramUpsertion&) const = default;
  LOGQUAKE_FIELDS(user, mechanism, iterations, salt, salted_password);
};

struct AlteredScramUser {
  std::string user{};
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const AlteredScramUser&) const = default;
  LOGQUAKE_FIELDS(user, error_code, error_message);
};

struct AlterUserScramCredentialsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<AlteredScramUser> results{};
  bool operator==(const AlterUserScramCredentialsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, results);
};

struct AlterUserScramCredentialsRequest {
  static constexpr ApiKey api_key{51};
  using Response = AlterUserScramCredentialsResponse;
  std::vector<ScramDeletion> deletions{};
  std::vector<ScramUpsertion> upsertions{};
  bool operator==(const AlterUserScramCredentialsRequest&) const = default;
  LOGQUAKE_FIELDS(deletions, upsertions);
};

}  // namespace logquake::kafka
