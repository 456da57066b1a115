// The certificates of all servers of a platform, and the files with which clients trust them.
#pragma once

#include <filesystem>
#include <memory>
#include <set>
#include <string>

#include "harness/endpoint/tls_settings.h"
#include "sim/base/result.h"

struct ssl_st;

namespace logquake::scenario {

class TlsAuthority {
 public:
  /// The names of the files for clients.
  static constexpr const char* ca_file = "ca.pem";
  static constexpr const char* truststore_file = "ca.p12";
  static constexpr const char* client_file = "client.pem";  // the key and certificate of CN=client

  enum class Randomness : bool { real, seeded };

  /// Makes a test CA, and reads the user's files. Errors: invalid_argument.
  static Result<std::shared_ptr<TlsAuthority>> create(const TlsFiles& files, Randomness randomness);
  ~TlsAuthority();

  /// It differs whenever the files for clients do.
  std::uint64_t digest() const;
  /// Replaces each file at once, so that processes can share the folder. Errors: io_error.
  Status write_client_files(const std::filesystem::path& folder) const;

 private:
  friend class TlsEdge;
  struct Keys;

  explicit TlsAuthority(std::unique_ptr<Keys> keys);
  void reseed(std::uint64_t seed);
  /// Returns a server's side of a connection, which the caller frees.
  ssl_st* new_connection() const;
  bool give_certificate(ssl_st& connection, const std::set<std::string>& hosts) const;

  std::unique_ptr<Keys> keys_;
};

}  // namespace logquake::scenario
