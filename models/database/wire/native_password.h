// How a client proves that it knows a password. Source: MariaDB, "mysql_native_password".
#pragma once

#include <string_view>

#include "sim/base/bytes.h"
#include "sim/base/sha1.h"

namespace logquake::database {

inline constexpr std::size_t salt_bytes = 20;

/// SHA1(password) XOR SHA1(salt, SHA1(SHA1(password))); of no password nothing.
inline Bytes native_proof(std::string_view password, std::string_view salt) {
  if (password.empty()) return {};
  Bytes proof = sha1(view_of(password));
  const Bytes stored = sha1(proof);
  Bytes salted = to_bytes(salt);
  salted.insert(salted.end(), stored.begin(), stored.end());
  const Bytes mask = sha1(salted);
  for (std::size_t at = 0; at < proof.size(); ++at) proof[at] ^= mask[at];
  return proof;
}

}  // namespace logquake::database
