// The broker's side of the SASL exchange on one connection. Source: K-SEC-1 to 3.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "models/security/scram.h"
#include "models/security/security_config.h"

namespace logquake::kafka {

class SaslServer {
 public:
  /// `config` and `users` must outlive it. Kafka 4 `checks_nonce` exactly, and so rejects the SCRAM of
  /// librdkafka before 2.6.1, which repeats its own part.
  SaslServer(const SecurityConfig& config, const ScramUsers& users, bool checks_nonce);

  /// The connection uses TLS. `subject` is that of the client's certificate, or empty.
  void use_tls(const std::string& subject);

  /// Whether the request may come now. Where a listener without SASL fits too, the first other request than
  /// ApiVersions and SaslHandshake skips the login.
  bool admit(ApiKey key);
  SaslHandshakeResponse handshake(const SaslHandshakeRequest& request, std::int16_t version);
  SaslAuthenticateResponse authenticate(std::string_view token);

  /// After a handshake of version 0, tokens travel without a request header.
  bool expects_bare_token() const { return is_bare_ && state_ == State::tokens; }
  /// Why the connection must close after the last response, or empty. Never quotes the client.
  const std::string& failure() const { return failure_; }
  std::string principal() const { return "User:" + user_; }

 private:
  enum class State : std::uint8_t { handshake, tokens, complete, failed };

  void choose_listeners(bool uses_tls, const std::string& subject);
  Outcome<std::string> plain(std::string_view token);
  Outcome<std::string> scram_first(std::string_view token);
  Outcome<std::string> scram_final(std::string_view token);
  Error invalid_credentials() const;

  const SecurityConfig& config_;
  const ScramUsers& users_;
  bool checks_nonce_;
  State state_ = State::failed;
  bool may_skip_login_ = false;
  bool is_bare_ = false;
  std::string mechanism_;
  std::string user_ = "ANONYMOUS";
  std::string failure_;
  // Set by SCRAM's first round trip.
  std::optional<ScramCredential> credential_;
  std::string nonce_;
  std::string first_messages_;
};

}  // namespace logquake::kafka
