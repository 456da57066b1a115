// Socket addresses, and the names of hosts. An IPv6 socket speaks IPv4: :: and ::1 stand for 0.0.0.0 and 127.0.0.1.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <optional>
#include <string_view>

#include "loader/net/socket.h"

namespace logquake::loader {

/// Empty for an IPv6 address that has no IPv4 form.
std::optional<Endpoint> endpoint_of(const sockaddr* address);

bool is_plain_ipv6(const sockaddr* address);

/// The path or the abstract name in a sockaddr_un.
std::string_view unix_name_of(const sockaddr* address, socklen_t size);

/// As getsockname() or getpeername(). Does nothing if `to` is null.
void store_address(const Socket& socket, bool of_peer, void* to, socklen_t* size);

/// An unknown name gets an address that leads nowhere. Metrics sent there over UDP are harmless, and a connection is reported.
std::uint32_t resolve_host(std::string_view name);

/// Empty unless resolve_host() made the address up.
std::string_view unknown_host_at(std::uint32_t address);

}  // namespace logquake::loader
