#include "models/security/scram.h"

#include <nettle/hmac.h>
#include <nettle/pbkdf2.h>
#include <nettle/sha2.h>

namespace logquake::kafka {

namespace {

// Source: ScramMechanism of Apache Kafka.
constexpr std::int32_t min_iterations = 4096;
constexpr std::int32_t max_iterations = 16384;

const std::uint8_t* readable(ByteView bytes) {
  return reinterpret_cast<const std::uint8_t*>(bytes.data());
}
std::uint8_t* writable(Bytes& bytes) { return reinterpret_cast<std::uint8_t*>(bytes.data()); }

const nettle_hash& hash_of(ScramMechanism mechanism) {
  return mechanism == ScramMechanism::sha_256 ? nettle_sha256 : nettle_sha512;
}

union HashState {
  sha512_ctx sha_512;
  sha256_ctx sha_256;
};

Bytes hmac(ScramMechanism mechanism, ByteView key, std::string_view text) {
  const auto& hash = hash_of(mechanism);
  HashState outer{};
  HashState inner{};
  HashState state{};
  Bytes digest(hash.digest_size);
  hmac_set_key(&outer, &inner, &state, &hash, key.size(), readable(key));
  hmac_update(&state, &hash, text.size(), readable(view_of(text)));
  hmac_digest(&outer, &inner, &state, &hash, digest.size(), writable(digest));
  return digest;
}

}  // namespace

ScramMechanism scram_mechanism(std::string_view name) {
  if (name == "SCRAM-SHA-256") return ScramMechanism::sha_256;
  return name == "SCRAM-SHA-512" ? ScramMechanism::sha_512 : ScramMechanism::unknown;
}

Bytes scram_hash(ScramMechanism mechanism, ByteView bytes) {
  const auto& hash = hash_of(mechanism);
  HashState state{};
  Bytes digest(hash.digest_size);
  hash.init(&state);
  hash.update(&state, bytes.size(), readable(bytes));
  hash.digest(&state, digest.size(), writable(digest));
  return digest;
}

ScramCredential ScramCredential::of(ScramMechanism mechanism, std::string_view password,
                                    Bytes salt) {
  const auto derive =
      mechanism == ScramMechanism::sha_256 ? pbkdf2_hmac_sha256 : pbkdf2_hmac_sha512;
  Bytes salted(hash_of(mechanism).digest_size);
  derive(password.size(), readable(view_of(password)), min_iterations, salt.size(), readable(salt),
         salted.size(), writable(salted));
  return {mechanism, min_iterations, std::move(salt), std::move(salted)};
}

Bytes ScramCredential::client_proof(std::string_view auth_message) const {
  const auto key = hmac(mechanism, salted_password, "Client Key");
  auto proof = hmac(mechanism, scram_hash(mechanism, key), auth_message);
  for (std::size_t at = 0; at < proof.size(); ++at) proof[at] ^= key[at];
  return proof;
}

Bytes ScramCredential::server_signature(std::string_view auth_message) const {
  return hmac(mechanism, hmac(mechanism, salted_password, "Server Key"), auth_message);
}

void ScramUsers::add(const std::string& user, ScramMechanism mechanism, std::string_view password) {
  if (find(user, mechanism)) return;
  users_[user][mechanism] =
      ScramCredential::of(mechanism, password, scram_hash(ScramMechanism::sha_256, view_of(user)));
}

std::optional<ScramCredential> ScramUsers::find(const std::string& user,
                                                ScramMechanism mechanism) const {
  const auto found = users_.find(user);
  if (found == users_.end() || !found->second.contains(mechanism)) return std::nullopt;
  return found->second.at(mechanism);
}

Error ScramUsers::apply(const ScramDeletion& deletion) {
  if (!find(deletion.user, deletion.mechanism))
    return {ErrorCode::resource_not_found,
            "Attempt to delete a user credential that does not exist"};
  users_[deletion.user].erase(deletion.mechanism);
  if (users_[deletion.user].empty()) users_.erase(deletion.user);
  return {};
}

Error ScramUsers::apply(const ScramUpsertion& upsertion) {
  if (upsertion.iterations < min_iterations)
    return {ErrorCode::unacceptable_credential, "Too few iterations"};
  if (upsertion.iterations > max_iterations)
    return {ErrorCode::unacceptable_credential, "Too many iterations"};
  users_[upsertion.user][upsertion.mechanism] = {upsertion.mechanism, upsertion.iterations,
                                                 upsertion.salt, upsertion.salted_password};
  return {};
}

AlterUserScramCredentialsResponse ScramUsers::alter(const AlterUserScramCredentialsRequest& request,
                                                    bool is_allowed) {
  std::map<std::string, int> changes;
  for (const auto& each : request.deletions) ++changes[each.user];
  for (const auto& each : request.upsertions) ++changes[each.user];
  const auto attempt = [&](const auto& change) -> Error {
    if (!is_allowed) return {ErrorCode::cluster_authorization_failed};
    if (change.user.empty())
      return {ErrorCode::unacceptable_credential, "Username must not be empty"};
    if (changes[change.user] > 1)
      return {ErrorCode::duplicate_resource,
              "A user credential cannot be altered twice in the same request"};
    if (change.mechanism != ScramMechanism::sha_256 && change.mechanism != ScramMechanism::sha_512)
      return {ErrorCode::unsupported_sasl_mechanism, "Unknown SCRAM mechanism"};
    return apply(change);
  };
  std::map<std::string, Error> errors;
  for (const auto& each : request.deletions) errors[each.user] = attempt(each);
  for (const auto& each : request.upsertions) errors[each.user] = attempt(each);
  AlterUserScramCredentialsResponse response;
  for (const auto& [user, error] : errors) {
    response.results.push_back({user, error.code});
    if (!error.message.empty()) response.results.back().error_message = error.message;
  }
  return response;
}

DescribeUserScramCredentialsResponse ScramUsers::describe(
    const DescribeUserScramCredentialsRequest& request, bool is_allowed) const {
  if (!is_allowed) return {.error_code = ErrorCode::cluster_authorization_failed};
  std::map<std::string, int> asked;
  if (request.users && !request.users->empty()) {
    for (const auto& user : *request.users) ++asked[user.name];
  } else {
    for (const auto& user : users_) ++asked[user.first];
  }
  DescribeUserScramCredentialsResponse response;
  for (const auto& [user, times] : asked) {
    if (times > 1) {
      response.results.push_back(
          {user, ErrorCode::duplicate_resource,
           "Cannot describe SCRAM credentials for the same user twice in a single request: " +
               user});
    } else if (!users_.contains(user)) {
      response.results.push_back(
          {user, ErrorCode::resource_not_found,
           "Attempt to describe a user credential that does not exist: " + user});
    } else {
      response.results.push_back({user});
      for (const auto& [mechanism, credential] : users_.at(user))
        response.results.back().credential_infos.push_back({mechanism, credential.iterations});
    }
  }
  return response;
}

}  // namespace logquake::kafka
