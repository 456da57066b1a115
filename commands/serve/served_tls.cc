#include "commands/serve/served_tls.h"

#include <boost/asio/ip/host_name.hpp>
#include <cstdlib>
#include <ctime>

namespace logquake::scenario {

Result<std::unique_ptr<ServedTls>> ServedTls::create(const TlsFiles& files) {
  const auto authority = TlsAuthority::create(files, TlsAuthority::Randomness::real);
  if (!authority) return Error{authority.error().code, "[tls]: " + authority.error().message};
  std::error_code missing;
  std::string folder = std::filesystem::temp_directory_path(missing) / "logquake-tls-";
  folder.append(6, 'X');
  if (missing || ::mkdtemp(folder.data()) == nullptr)
    return Error{ErrorCode::io_error,
                 "no folder takes the test CA's certificate; set TMPDIR to a writable one"};
  std::unique_ptr<ServedTls> served(new ServedTls);
  served->authority_ = *authority;
  served->folder_ = folder;
  if (const auto written = (*authority)->write_client_files(folder); !written)
    return written.error();
  return served;
}

ServedTls::~ServedTls() {
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

std::map<std::string, std::string> ServedTls::client_files() const {
  return {{"tls_ca", folder_ / TlsAuthority::ca_file},
          {"tls_client", folder_ / TlsAuthority::client_file},
          {"tls_truststore", folder_ / TlsAuthority::truststore_file}};
}

std::unique_ptr<TlsEdge> ServedTls::edge_for(const TlsPort& port,
                                             const std::string& dialled) const {
  return std::make_unique<TlsEdge>(
      authority_,
      TlsEdge::Server{
          port, {"localhost", boost::asio::ip::host_name(), dialled}, std::time(nullptr)});
}

}  // namespace logquake::scenario
