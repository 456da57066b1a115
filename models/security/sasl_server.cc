#include "models/security/sasl_server.h"

#include <algorithm>

#include "sim/base/base64.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"
#include "sim/base/text.h"

namespace logquake::kafka {

namespace {

constexpr std::string_view other_authorization_id =
    "Client requested an authorization id that is different from username";

Error rejection(std::string_view why) {
  return {ErrorCode::sasl_authentication_failed, format("Authentication failed: {}", why)};
}

// RFC 5802 writes "," as "=2C" and "=" as "=3D".
std::string unescaped_user(std::string name) {
  for (auto at = name.find('='); at != std::string::npos; at = name.find('=', at + 1)) {
    name[at] = name[at + 1] == '2' ? ',' : '=';
    name.erase(at + 1, 2);
  }
  return name;
}

}  // namespace

SaslServer::SaslServer(const SecurityConfig& config, const ScramUsers& users, bool checks_nonce)
    : config_(config), users_(users), checks_nonce_(checks_nonce) {
  choose_listeners(false, {});
}

void SaslServer::use_tls(const std::string& subject) { choose_listeners(true, subject); }

void SaslServer::choose_listeners(bool uses_tls, const std::string& subject) {
  bool offers_login = false;
  may_skip_login_ = false;
  failure_ = uses_tls ? "no listener accepts its certificate"
                      : "it does not use TLS, and every listener does";
  for (const auto& listener : config_.listeners) {
    if (listener.uses_tls != uses_tls || (listener.needs_certificate && subject.empty())) continue;
    offers_login |= listener.uses_sasl;
    if (listener.uses_sasl) continue;
    if (listener.asks_for_certificate && !subject.empty()) {
      const auto user = config_.principal_rules.user_of(subject);
      if (!user) continue;
      user_ = *user;
    }
    may_skip_login_ = true;
  }
  state_ = offers_login ? State::handshake : may_skip_login_ ? State::complete : State::failed;
  if (state_ != State::failed) failure_.clear();
}

bool SaslServer::admit(ApiKey key) {
  if (state_ == State::tokens) return key == SaslAuthenticateRequest::api_key;
  if (state_ == State::handshake) {
    if (key == ApiKey::api_versions || key == SaslHandshakeRequest::api_key) return true;
    if (may_skip_login_) state_ = State::complete;
  }
  return state_ == State::complete;
}

SaslHandshakeResponse SaslServer::handshake(const SaslHandshakeRequest& request,
                                            std::int16_t version) {
  if (state_ != State::handshake) return {ErrorCode::illegal_sasl_state};
  SaslHandshakeResponse response;
  for (const auto& each : config_.mechanisms) response.mechanisms.push_back(each.first);
  if (config_.mechanisms.contains(request.mechanism)) {
    state_ = State::tokens;
    mechanism_ = request.mechanism;
    is_bare_ = version == 0;
  } else {
    state_ = State::failed;
    failure_ = "its SASL mechanism is not among the enabled ones: " + joined(response.mechanisms);
    response.error_code = ErrorCode::unsupported_sasl_mechanism;
  }
  return response;
}

SaslAuthenticateResponse SaslServer::authenticate(std::string_view token) {
  if (state_ != State::tokens)
    return {ErrorCode::illegal_sasl_state,
            "SaslAuthenticate request received after successful authentication"};
  const auto reply = mechanism_ == "PLAIN" ? plain(token)
                     : credential_         ? scram_final(token)
                                           : scram_first(token);
  if (reply) return {.error_message = "", .auth_bytes = to_bytes(*reply)};
  state_ = State::failed;
  if (failure_.empty()) failure_ = reply.error().message;
  return {reply.error().code, reply.error().message};
}

Outcome<std::string> SaslServer::plain(std::string_view token) {
  if (const auto parts = std::ranges::count(token, '\0') + 1; parts != 3)
    return Error{ErrorCode::sasl_authentication_failed,
                 format("Invalid SASL/PLAIN response: expected 3 tokens, got {}", parts)};
  const auto acts_as = token.substr(0, token.find('\0'));
  token.remove_prefix(acts_as.size() + 1);
  user_ = token.substr(0, token.find('\0'));
  const auto password = token.substr(user_.size() + 1);
  if (user_.empty()) return rejection("username not specified");
  if (password.empty()) return rejection("password not specified");
  const auto& passwords = config_.mechanisms.at(mechanism_);
  if (!passwords.contains(user_) || passwords.at(user_) != password)
    return rejection("Invalid username or password");
  if (!acts_as.empty() && acts_as != user_) return rejection(other_authorization_id);
  state_ = State::complete;
  return std::string();
}

Outcome<std::string> SaslServer::scram_first(std::string_view token) {
  const auto found = Regex::parse("^n,(?:a=([^,]+))?,(n=((?:[^,=]|=2C|=3D)+),r=([^,]+).*)$")
                         .value()
                         .find_in(token);
  if (!found) return invalid_credentials();
  const auto& acts_as = found->groups[1];
  const auto& name = found->groups[3];
  const auto& client_nonce = found->groups[4];
  user_ = unescaped_user(name);
  credential_ = users_.find(user_, scram_mechanism(mechanism_));
  if (!credential_) return invalid_credentials();
  if (!acts_as.empty() && acts_as != name) return rejection(other_authorization_id);
  // Not random, so that the proof in a journal is valid again with any seed.
  nonce_ = client_nonce + to_hex(scram_hash(ScramMechanism::sha_256, view_of(client_nonce)));
  auto reply =
      format("r={},s={},i={}", nonce_, to_base64(credential_->salt), credential_->iterations);
  first_messages_ = format("{},{},", found->groups[2], reply);
  return reply;
}

Outcome<std::string> SaslServer::scram_final(std::string_view token) {
  const auto found = Regex::parse("^(c=[^,]*,r=([^,]++).*),p=([^,]*)$").value().find_in(token);
  if (!found) return invalid_credentials();
  if (checks_nonce_ && found->groups[2] != nonce_) {
    failure_ = "its SCRAM nonce is wrong; Kafka 4 needs librdkafka 2.6.1 or later";
    return invalid_credentials();
  }
  const auto auth_message = first_messages_ + found->groups[1];
  if (found->groups[3] != to_base64(credential_->client_proof(auth_message)))
    return invalid_credentials();
  state_ = State::complete;
  return "v=" + to_base64(credential_->server_signature(auth_message));
}

Error SaslServer::invalid_credentials() const {
  return {ErrorCode::sasl_authentication_failed,
          "Authentication failed during authentication due to invalid credentials with SASL "
          "mechanism " +
              mechanism_};
}

}  // namespace logquake::kafka
