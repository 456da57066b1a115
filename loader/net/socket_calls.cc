// The system calls of sockets and pipes.
#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/text.h"
#include "loader/io/transfer.h"
#include "loader/net/interfaces.h"
#include "loader/net/stream.h"
#include "loader/net/tcp.h"
#include "loader/net/udp.h"

namespace logquake::loader {
namespace {

constexpr int socket_flags = SOCK_NONBLOCK | SOCK_CLOEXEC;

long not_a_socket(int fd) { return description_at(fd) ? -ENOTSOCK : -EBADF; }

Endpoint endpoint_of(const sockaddr_in& address) {
  return {__builtin_bswap32(address.sin_addr.s_addr), __builtin_bswap16(address.sin_port)};
}

long store_address(const Socket& socket, Endpoint endpoint, void* to, socklen_t* size) {
  if (!to) return 0;
  auto address = to_sockaddr(endpoint);
  address.sin_family = static_cast<sa_family_t>(socket.family);
  socklen_t length = sizeof address;
  if (socket.family == AF_UNIX) length = sizeof(sa_family_t);
  if (socket.family == AF_NETLINK) length = sizeof(sockaddr_nl);
  std::memcpy(to, &address, std::min(*size, length));
  *size = length;
  return 0;
}

long sys_socket(int family, int type, int protocol) {
  const int flags = (type & socket_flags) | O_RDWR;
  type &= ~socket_flags;
  if (family == AF_UNIX) return add_descriptor(std::make_unique<Stream>(AF_UNIX), flags);
  if (family == AF_NETLINK && protocol == NETLINK_ROUTE)
    return add_descriptor(make_netlink_socket(), flags);
  if (family != AF_INET) return -EAFNOSUPPORT;  // runtimes probe for IPv6, and fall back
  if (type == SOCK_DGRAM) return add_descriptor(make_udp_socket(), flags);
  if (type != SOCK_STREAM) return refuse("socket (raw sockets)", EPERM);
  return protocol == 0 || protocol == IPPROTO_TCP ? add_descriptor(make_tcp_socket(), flags)
                                                  : -EPROTONOSUPPORT;
}

long open_stream_pair(int family, int* fds, int flags) {
  auto reader = std::make_unique<Stream>(family);
  auto writer = std::make_unique<Stream>(family);
  reader->join(*writer);
  fds[0] = static_cast<int>(
      add_descriptor(std::move(reader), flags | (family == AF_UNIX ? O_RDWR : O_RDONLY)));
  fds[1] = static_cast<int>(
      add_descriptor(std::move(writer), flags | (family == AF_UNIX ? O_RDWR : O_WRONLY)));
  if (fds[1] >= 0) return 0;
  close_descriptor(fds[0]);
  return -EMFILE;
}

long sys_socketpair(int /*family*/, int type, int /*protocol*/, int* fds) {
  if ((type & ~socket_flags) != SOCK_STREAM) return refuse("socketpair (datagrams)", EOPNOTSUPP);
  return open_stream_pair(AF_UNIX, fds, type & socket_flags);
}

long sys_bind(Socket& socket, const sockaddr_in* address) {
  if (socket.family == AF_UNIX) return refuse("bind (Unix domain sockets)", EACCES);
  return socket.family == AF_INET ? socket.bind(endpoint_of(*address)) : 0;
}

long sys_connect(Socket& socket, const sockaddr_in* address, socklen_t size) {
  if (socket.family == AF_INET)
    return address->sin_family == AF_INET6 ? -EAFNOSUPPORT : socket.connect(endpoint_of(*address));
  if (socket.family != AF_UNIX || size < sizeof(sa_family_t)) return -EINVAL;
  std::string_view name(word_cast<const sockaddr_un*>(address)->sun_path,
                        size - sizeof(sa_family_t));
  const std::string path(take_until(name, '\0'));
  if (path.ends_with("/nscd/socket") || path.ends_with("/uuidd/request") || path == "/dev/log")
    return -ENOENT;  // optional daemons
  return refuse("connect to " + path + " (Unix domain sockets: use TCP)", ENOENT);
}

long sys_accept4(Socket& socket, void* address, socklen_t* size, int flags) {
  const long fd = socket.accept(flags & socket_flags);
  if (fd == -EAGAIN) return wait_until_ready(socket, socket.receive_timeout);
  if (fd >= 0)
    store_address(socket, description_as<Socket>(static_cast<int>(fd))->remote, address, size);
  return fd;
}

long sys_accept(Socket& socket, void* address, socklen_t* size) {
  return sys_accept4(socket, address, size, 0);
}
long sys_listen(Socket& socket) { return socket.listen(); }
long sys_shutdown(Socket& socket, int how) { return socket.shutdown(how); }

long sys_getsockname(Socket& socket, void* address, socklen_t* size) {
  return store_address(socket, socket.local, address, size);
}

long sys_getpeername(Socket& socket, void* address, socklen_t* size) {
  return socket.is_connected() ? store_address(socket, socket.remote, address, size) : -ENOTCONN;
}

long sys_setsockopt(Socket& socket, int level, int name, const char* value, socklen_t size) {
  if (size > page_bytes) return -EINVAL;
  if (level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO))
    (name == SO_RCVTIMEO ? socket.receive_timeout : socket.send_timeout) =
        nanoseconds(*word_cast<const timeval*>(value));
  std::erase_if(socket.options,
                [&](const auto& option) { return option.level == level && option.name == name; });
  socket.options.push_back({level, name, {value, size}});
  return 0;
}

int default_socket_option(Socket& socket, int name) {
  switch (name) {
    case SO_ERROR:
      return socket.take_error();
    case SO_TYPE:
      return socket.type;
    case SO_DOMAIN:
      return socket.family;
    case SO_SNDBUF:
    case SO_RCVBUF:
      return 1 << 20;
    default:
      return 0;
  }
}

long sys_getsockopt(Socket& socket, int level, int name, char* value, socklen_t* size) {
  if (level == IPPROTO_IP && name == IP_OPTIONS) *size = 0;
  std::memset(value, 0, *size);
  if (level == SOL_SOCKET) bytes_of(default_socket_option(socket, name)).copy(value, *size);
  for (const auto& option : socket.options) {
    if (option.level == level && option.name == name)
      *size = static_cast<socklen_t>(option.value.copy(value, *size));
  }
  return 0;
}

long send_parts(int fd, std::span<const iovec> parts, int flags, const void* address) {
  auto* socket = description_as<Socket>(fd);
  if (!socket) return not_a_socket(fd);
  if (address && socket->family == AF_INET && socket->type == SOCK_DGRAM)
    socket->connect(endpoint_of(*static_cast<const sockaddr_in*>(address)));
  return write_to(fd, parts, flags);
}

long receive_parts(int fd, std::span<const iovec> parts, int flags, void* address,
                   socklen_t* size) {
  const auto* socket = description_as<Socket>(fd);
  if (!socket) return not_a_socket(fd);
  if (flags & (MSG_OOB | MSG_ERRQUEUE)) return -EAGAIN;
  const long count = read_from(fd, parts, flags);
  if (count >= 0 && socket->type == SOCK_DGRAM)
    store_address(*socket, socket->remote, address, size);
  if (count >= 0 && socket->type == SOCK_STREAM && size) *size = 0;
  return count;
}

long sys_sendmsg(int fd, const msghdr* message, int flags) {
  return send_parts(fd, {message->msg_iov, message->msg_iovlen}, flags, message->msg_name);
}

long sys_recvmsg(int fd, msghdr* message, int flags) {
  message->msg_controllen = 0;
  message->msg_flags = 0;
  return receive_parts(fd, {message->msg_iov, message->msg_iovlen}, flags, message->msg_name,
                       &message->msg_namelen);
}

long sys_sendmmsg(int fd, mmsghdr* messages, unsigned count, int flags) {
  for (unsigned sent = 0; sent < count; ++sent) {
    const long size =
        sys_sendmsg(fd, &messages[sent].msg_hdr, sent > 0 ? flags | MSG_DONTWAIT : flags);
    if (size < 0) return sent > 0 ? sent : size;
    messages[sent].msg_len = static_cast<unsigned>(size);
  }
  return count;
}

// Turns a function of a socket into a handler that takes its descriptor.
template <auto function>
constexpr auto on_socket = []<class... Rest>(long (*)(Socket&, Rest...)) {
  return +[](int fd, Rest... rest) {
    auto* socket = description_as<Socket>(fd);
    return socket ? function(*socket, rest...) : not_a_socket(fd);
  };
}(function);

}  // namespace

void install_socket_calls() {
  handle(SYS_socket, sys_socket);
  handle(SYS_socketpair, sys_socketpair);
  handle(SYS_pipe, [](int* fds) { return open_stream_pair(AF_UNSPEC, fds, 0); });
  handle(SYS_pipe2, [](int* fds, int flags) { return open_stream_pair(AF_UNSPEC, fds, flags); });
  handle(SYS_bind, on_socket<sys_bind>);
  handle(SYS_connect, on_socket<sys_connect>);
  handle(SYS_listen, on_socket<sys_listen>);
  handle(SYS_accept, on_socket<sys_accept>);
  handle(SYS_accept4, on_socket<sys_accept4>);
  handle(SYS_shutdown, on_socket<sys_shutdown>);
  handle(SYS_getsockname, on_socket<sys_getsockname>);
  handle(SYS_getpeername, on_socket<sys_getpeername>);
  handle(SYS_setsockopt, on_socket<sys_setsockopt>);
  handle(SYS_getsockopt, on_socket<sys_getsockopt>);
  handle(SYS_sendmsg, sys_sendmsg);
  handle(SYS_sendmmsg, sys_sendmmsg);
  handle(SYS_recvmsg, sys_recvmsg);
  handle(SYS_sendto, [](int fd, void* from, std::size_t size, int flags, const void* address) {
    return send_parts(fd, one_part(from, size), flags, address);
  });
  handle(SYS_recvfrom,
         [](int fd, void* to, std::size_t size, int flags, void* address, socklen_t* address_size) {
           return receive_parts(fd, one_part(to, size), flags, address, address_size);
         });
  handle(SYS_splice, [] { return -EINVAL; });  // callers then copy the bytes themselves
}

}  // namespace logquake::loader
