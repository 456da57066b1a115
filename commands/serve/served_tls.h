// The test CA of one session, and the private folder with the files for its clients.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "harness/tls/tls_edge.h"

namespace logquake::scenario {

/// The folder has a key, so it is not in the session's directory, and ends with this object.
class ServedTls {
 public:
  /// Errors: invalid_argument, io_error.
  static Result<std::unique_ptr<ServedTls>> create(const TlsFiles& files);
  ServedTls(const ServedTls&) = delete;
  ServedTls& operator=(const ServedTls&) = delete;
  ~ServedTls();

  /// Returns the paths by their keys in the ready file.
  std::map<std::string, std::string> client_files() const;
  /// `dialled` is the IP address that the client has connected to.
  std::unique_ptr<TlsEdge> edge_for(const TlsPort& port, const std::string& dialled) const;

 private:
  ServedTls() = default;

  std::shared_ptr<TlsAuthority> authority_;
  std::filesystem::path folder_;
};

}  // namespace logquake::scenario
