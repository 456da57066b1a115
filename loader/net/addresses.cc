#include "loader/net/addresses.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/un.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "loader/base/text.h"
#include "loader/net/unix_socket.h"

namespace logquake::loader {
namespace {

constexpr std::uint32_t first_unknown_address = 0xc6130001;  // 198.19.0.1, a range for tests
std::vector<std::string> unknown_hosts;

constexpr std::uint32_t mapped_prefix = 0xffff0000;  // the third word of ::ffff:a.b.c.d

sockaddr_in6 to_sockaddr6(Endpoint endpoint, bool uses_ipv6) {
  sockaddr_in6 address{.sin6_family = AF_INET6, .sin6_port = __builtin_bswap16(endpoint.port)};
  auto& words = address.sin6_addr.s6_addr32;
  if (uses_ipv6 && endpoint.address == loopback_address) {
    words[3] = __builtin_bswap32(1);
  } else if (endpoint.address != 0) {
    words[2] = mapped_prefix;
    words[3] = __builtin_bswap32(endpoint.address);
  }
  return address;
}

std::string address_bytes(const Socket& socket, bool of_peer) {
  const auto endpoint = of_peer ? socket.remote : socket.local;
  if (socket.family == AF_INET) return std::string(bytes_of(to_sockaddr(endpoint)));
  if (socket.family == AF_INET6)
    return std::string(bytes_of(to_sockaddr6(endpoint, socket.uses_ipv6)));
  if (socket.family == AF_NETLINK)
    return std::string(bytes_of(sockaddr_nl{.nl_family = AF_NETLINK}));
  const auto& unix_socket = static_cast<const UnixSocket&>(socket);
  const auto& name = of_peer ? unix_socket.peer_name : unix_socket.own_name;
  auto bytes = std::string(bytes_of(sa_family_t{AF_UNIX})) + name;
  if (name[0] != '\0') bytes.push_back('\0');
  return bytes;
}

}  // namespace

std::optional<Endpoint> endpoint_of(const sockaddr* address) {
  if (address->sa_family != AF_INET6) {
    const auto& ipv4 = *word_cast<const sockaddr_in*>(address);
    return Endpoint{__builtin_bswap32(ipv4.sin_addr.s_addr), __builtin_bswap16(ipv4.sin_port)};
  }
  const auto& ipv6 = *word_cast<const sockaddr_in6*>(address);
  const auto& words = ipv6.sin6_addr.s6_addr32;
  const auto last = __builtin_bswap32(words[3]);
  const auto port = __builtin_bswap16(ipv6.sin6_port);
  if (words[0] != 0 || words[1] != 0) return std::nullopt;
  if (words[2] == mapped_prefix) return Endpoint{last, port};
  if (words[2] != 0 || last > 1) return std::nullopt;
  return Endpoint{last == 1 ? loopback_address : 0, port};
}

bool is_plain_ipv6(const sockaddr* address) {
  return address->sa_family == AF_INET6 &&
         word_cast<const sockaddr_in6*>(address)->sin6_addr.s6_addr32[2] != mapped_prefix;
}

std::string_view unix_name_of(const sockaddr* address, socklen_t size) {
  const auto length = std::clamp<std::size_t>(size, sizeof(sa_family_t), sizeof(sockaddr_un));
  std::string_view name(word_cast<const sockaddr_un*>(address)->sun_path,
                        length - sizeof(sa_family_t));
  return name.starts_with('\0') ? name : take_until(name, '\0');
}

void store_address(const Socket& socket, bool of_peer, void* to, socklen_t* size) {
  if (!to) return;
  const auto bytes = address_bytes(socket, of_peer);
  bytes.copy(static_cast<char*>(to), *size);
  *size = static_cast<socklen_t>(bytes.size());
}

std::uint32_t resolve_host(std::string_view name) {
  if (const auto address = machine.address_of(name)) return address;
  const auto index = std::ranges::find(unknown_hosts, name) - unknown_hosts.begin();
  if (index == std::ssize(unknown_hosts)) unknown_hosts.emplace_back(name);
  return first_unknown_address + static_cast<std::uint32_t>(index);
}

std::string_view unknown_host_at(std::uint32_t address) {
  const std::uint32_t index = address - first_unknown_address;
  return index < unknown_hosts.size() ? unknown_hosts[index] : std::string_view();
}

}  // namespace logquake::loader
