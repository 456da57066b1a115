// setsockopt and getsockopt. Most options are kept only so that the program can read them back.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string_view>

#include "loader/base/calls.h"
#include "loader/base/text.h"
#include "loader/net/socket.h"
#include "loader/net/unix_socket.h"

namespace logquake::loader {
namespace {

int default_socket_option(const Socket& socket, int name) {
  switch (name) {
    case SO_TYPE:
      return socket.type;
    case SO_DOMAIN:
      return socket.family;
    case SO_PROTOCOL:
      if (!socket.is_internet()) return 0;
      return socket.type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
    case SO_ACCEPTCONN:
      return socket.is_listening() ? 1 : 0;
    case SO_SNDBUF:
    case SO_RCVBUF:
      return 1 << 20;
    default:
      return 0;
  }
}

// Source: tcp(7).
int default_tcp_option(const Socket& socket, int name) {
  switch (name) {
    case TCP_KEEPIDLE:
      return 7200;
    case TCP_KEEPINTVL:
      return 75;
    case TCP_KEEPCNT:
      return 9;
    case TCP_MAXSEG:
      return 1448;
    case TCP_INFO:  // its first byte is the state
      if (socket.is_listening()) return TCP_LISTEN;
      return socket.is_connected() ? TCP_ESTABLISHED : TCP_CLOSE;
    default:
      return 0;
  }
}

long sys_setsockopt(Socket& socket, int level, int name, const char* value, socklen_t size) {
  if (size > page_bytes) return -EINVAL;
  if (level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO))
    (name == SO_RCVTIMEO ? socket.receive_timeout : socket.send_timeout) =
        nanoseconds(*word_cast<const timeval*>(value));
  std::erase_if(socket.options,
                [&](const auto& option) { return option.level == level && option.name == name; });
  socket.options.push_back({level, name, {value, size}});
  socket.apply_options();
  return 0;
}

long sys_getsockopt(Socket& socket, int level, int name, char* value, socklen_t* size) {
  if (level == IPPROTO_IP && name == IP_OPTIONS) *size = 0;
  std::memset(value, 0, *size);
  if (level == SOL_SOCKET && name == SO_PEERCRED && socket.family == AF_UNIX) {
    bytes_of(ucred{static_cast<UnixSocket&>(socket).peer_process, user_id, user_id})
        .copy(value, *size);
    return 0;
  }
  const bool is_error = level == SOL_SOCKET && name == SO_ERROR;
  bytes_of(is_error ? socket.take_error() : socket.option(level, name)).copy(value, *size);
  for (const auto& option : socket.options) {
    if (option.level == level && option.name == name)
      *size = static_cast<socklen_t>(option.value.copy(value, *size));
  }
  return 0;
}

}  // namespace

int Socket::option(int level, int name, std::size_t index) const {
  for (const auto& each : options) {
    if (each.level != level || each.name != name || each.value.size() < index * sizeof(int))
      continue;
    int number = 0;
    each.value.copy(word_cast<char*>(&number), sizeof number, index * sizeof number);
    return number;
  }
  if (level == SOL_SOCKET) return default_socket_option(*this, name);
  return level == IPPROTO_TCP ? default_tcp_option(*this, name) : 0;
}

void install_socket_option_calls() {
  handle(SYS_setsockopt, on_socket<sys_setsockopt>);
  handle(SYS_getsockopt, on_socket<sys_getsockopt>);
}

}  // namespace logquake::loader
