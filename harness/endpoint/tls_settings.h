// What a scenario says about TLS. TLS ends at the edge of the simulation, in harness/tls.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace logquake::scenario {

/// The user's PEM files in [tls], as absolute paths. Each may be empty.
struct TlsFiles {
  std::string certificate{};  // a server's with its chain, or a CA's that issues the servers'
  std::string key{};
  std::string ca{};  // further CAs, which clients and servers trust
  auto operator<=>(const TlsFiles&) const = default;
};

/// How a server's port treats TLS.
struct TlsPort {
  bool has_listener = false;  // the server has a TLS listener, and gets the announcement
  bool asks_for_certificate = false;
  bool needs_certificate = false;
};

/// The plain text of a connection to a TLS listener begins with this, the subject of the client's
/// certificate if there is one, and a line feed. A client cannot send it, because TLS begins with
/// the same byte.
inline constexpr std::string_view tls_announcement = "\x16TLS ";

}  // namespace logquake::scenario
