// What all kinds of sockets share.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <cerrno>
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

  int take_error() { return std::exchange(error_, 0); }

  const int family;
  const int type;
  Endpoint local;
  Endpoint remote;
  std::vector<SocketOption> options;  // kept only so that the program can read them back

 protected:
  int error_ = 0;
};

}  // namespace logquake::loader
