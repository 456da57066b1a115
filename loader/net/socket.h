// What all kinds of sockets share.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "loader/io/descriptors.h"

namespace logquake::loader {

struct Endpoint {
  std::uint32_t address = 0;  // both in host byte order
  std::uint16_t port = 0;
};

inline constexpr std::uint32_t loopback_address = 0x7f000001;

inline bool is_loopback(std::uint32_t address) { return address == 0 || address >> 24 == 127; }
inline std::uint32_t own_address() { return machine.address_of(machine.name); }
inline bool is_own(Endpoint endpoint) {
  return is_loopback(endpoint.address) || endpoint.address == own_address();
}
inline std::uint32_t source_address_for(Endpoint to) {
  return is_loopback(to.address) ? loopback_address : own_address();
}

inline sockaddr_in to_sockaddr(Endpoint endpoint) {
  return {AF_INET, __builtin_bswap16(endpoint.port), {__builtin_bswap32(endpoint.address)}, {}};
}

struct SocketOption {
  int level;
  int name;
  std::string value;
};

class Socket : public Description {
 public:
  static constexpr auto own_kind = DescriptionKind::socket;

  Socket(int socket_family, int socket_type) : family(socket_family), type(socket_type) {}

  DescriptionKind kind() const override { return own_kind; }
  struct stat status() const override {
    return status_with_mode(S_IFSOCK | 0600);
  }

  virtual long bind(Endpoint /*endpoint*/) { return -EINVAL; }
  virtual long connect(Endpoint /*endpoint*/) { return -EISCONN; }
  virtual long listen() { return -EOPNOTSUPP; }
  /// Returns the new descriptor, or -EAGAIN.
  virtual long accept(int /*flags*/) { return -EINVAL; }
  virtual long shutdown(int /*how*/) { return 0; }
  virtual bool is_connected() const = 0;
  virtual bool is_listening() const { return false; }
  /// Called after an option has changed.
  virtual void apply_options() {}

  bool is_internet() const { return family == AF_INET || family == AF_INET6; }

  /// The option's value or default. `index` selects an integer of a structure.
  int option(int level, int name, std::size_t index = 0) const;

  int take_error() { return std::exchange(error_, 0); }

  const int family;
  const int type;
  Endpoint local;
  Endpoint remote;
  bool uses_ipv6 = false;  // it was given :: or ::1, not an IPv4 address in IPv6's form
  std::vector<SocketOption> options;

 protected:
  int error_ = 0;
};

inline long not_a_socket(int fd) { return description_at(fd) ? -ENOTSOCK : -EBADF; }

/// Turns a function of a socket into a handler that takes its descriptor.
template <auto function>
inline constexpr auto on_socket = []<class... Rest>(long (*)(Socket&, Rest...)) {
  return +[](int fd, Rest... rest) {
    auto* socket = description_as<Socket>(fd);
    return socket ? function(*socket, rest...) : not_a_socket(fd);
  };
}(function);

}  // namespace logquake::loader
