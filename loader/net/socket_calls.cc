// The system calls of sockets.
#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <memory>
#include <span>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/io/transfer.h"
#include "loader/net/addresses.h"
#include "loader/net/interfaces.h"
#include "loader/net/tcp.h"
#include "loader/net/udp.h"
#include "loader/net/unix_socket.h"

namespace logquake::loader {
namespace {

constexpr int socket_flags = SOCK_NONBLOCK | SOCK_CLOEXEC;

UnixSocket* as_unix(Socket& socket) {
  return socket.family == AF_UNIX ? static_cast<UnixSocket*>(&socket) : nullptr;
}

long sys_socket(int family, int type, int protocol) {
  const int flags = (type & socket_flags) | O_RDWR;
  type &= ~socket_flags;
  if (family == AF_UNIX) return add_descriptor(std::make_unique<UnixSocket>(type), flags);
  if (family == AF_NETLINK && protocol == NETLINK_ROUTE)
    return add_descriptor(make_netlink_socket(), flags);
  if (family != AF_INET && family != AF_INET6) return -EAFNOSUPPORT;
  if (type == SOCK_DGRAM) return add_descriptor(make_udp_socket(family), flags);
  if (type != SOCK_STREAM) return refuse("socket (raw sockets)", EPERM);
  return protocol == 0 || protocol == IPPROTO_TCP ? add_descriptor(make_tcp_socket(family), flags)
                                                  : -EPROTONOSUPPORT;
}

long sys_socketpair(int family, int type, int protocol, int* fds) {
  if (family != AF_UNIX) return -EOPNOTSUPP;
  for (int& fd : std::span(fds, 2)) fd = static_cast<int>(sys_socket(family, type, protocol));
  if (fds[1] < 0) {
    close_descriptor(fds[0]);
    return -EMFILE;
  }
  description_as<UnixSocket>(fds[0])->join(*description_as<UnixSocket>(fds[1]));
  return 0;
}

long sys_bind(Socket& socket, const sockaddr* address, socklen_t size) {
  if (auto* unix_socket = as_unix(socket))
    return unix_socket->bind_name(unix_name_of(address, size));
  if (!socket.is_internet()) return 0;
  const auto endpoint = endpoint_of(address);
  socket.uses_ipv6 = is_plain_ipv6(address);
  return endpoint ? socket.bind(*endpoint) : -EADDRNOTAVAIL;
}

long sys_connect(Socket& socket, const sockaddr* address, socklen_t size) {
  if (auto* unix_socket = as_unix(socket))
    return unix_socket->connect_name(unix_name_of(address, size));
  if (!socket.is_internet()) return -EINVAL;
  if (address->sa_family == AF_INET6 && socket.family == AF_INET) return -EAFNOSUPPORT;
  const auto endpoint = endpoint_of(address);
  socket.uses_ipv6 = is_plain_ipv6(address);
  return endpoint ? socket.connect(*endpoint) : -ENETUNREACH;
}

long sys_accept4(Socket& socket, void* address, socklen_t* size, int flags) {
  const long fd = socket.accept(flags & socket_flags);
  if (fd == -EAGAIN) return wait_until_ready(socket, socket.receive_timeout);
  if (fd >= 0) store_address(*description_as<Socket>(static_cast<int>(fd)), true, address, size);
  return fd;
}

long sys_accept(Socket& socket, void* address, socklen_t* size) {
  return sys_accept4(socket, address, size, 0);
}
long sys_listen(Socket& socket) { return socket.listen(); }
long sys_shutdown(Socket& socket, int how) { return socket.shutdown(how); }

long sys_getsockname(Socket& socket, void* address, socklen_t* size) {
  store_address(socket, false, address, size);
  return 0;
}

long sys_getpeername(Socket& socket, void* address, socklen_t* size) {
  if (!socket.is_connected()) return -ENOTCONN;
  store_address(socket, true, address, size);
  return 0;
}

// The descriptors of an SCM_RIGHTS message.
UnixSocket::Rights rights_in(const msghdr& message) {
  UnixSocket::Rights rights;
  const auto* control = static_cast<const char*>(message.msg_control);
  for (std::size_t at = 0; at + sizeof(cmsghdr) <= message.msg_controllen;) {
    const auto& header = *word_cast<const cmsghdr*>(control + at);
    if (header.cmsg_len < sizeof header) break;
    const std::span fds(word_cast<const int*>(&header + 1),
                        (header.cmsg_len - sizeof header) / sizeof(int));
    for (const int fd : fds) {
      if (header.cmsg_type == SCM_RIGHTS && description_at(fd))
        rights.emplace_back(description_at(fd));
    }
    at += CMSG_ALIGN(header.cmsg_len);
  }
  return rights;
}

void store_rights(const UnixSocket::Rights& rights, msghdr& message, int flags) {
  const auto room = std::exchange(message.msg_controllen, 0);
  const auto count =
      std::min(rights.size(), room > sizeof(cmsghdr) ? (room - sizeof(cmsghdr)) / sizeof(int) : 0);
  message.msg_flags = count < rights.size() ? MSG_CTRUNC : 0;
  if (count == 0) return;
  auto* header = static_cast<cmsghdr*>(message.msg_control);
  *header = {CMSG_LEN(count * sizeof(int)), SOL_SOCKET, SCM_RIGHTS};
  for (std::size_t at = 0; at < count; ++at)
    word_cast<int*>(header + 1)[at] = static_cast<int>(
        share_description(*rights[at].get(), flags & MSG_CMSG_CLOEXEC ? O_CLOEXEC : 0));
  message.msg_controllen = std::min(room, CMSG_SPACE(count * sizeof(int)));
}

long sys_sendmsg(int fd, const msghdr* message, int flags) {
  auto* socket = description_as<Socket>(fd);
  if (!socket) return not_a_socket(fd);
  if (message->msg_name && socket->type == SOCK_DGRAM && socket->family != AF_NETLINK) {
    const auto* address = static_cast<const sockaddr*>(message->msg_name);
    if (const long error = sys_connect(*socket, address, message->msg_namelen)) return error;
  }
  auto* unix_socket = as_unix(*socket);
  if (unix_socket) unix_socket->rights_to_send = rights_in(*message);
  const long count = write_to(fd, {message->msg_iov, message->msg_iovlen}, flags);
  if (unix_socket) unix_socket->rights_to_send.clear();
  return count;
}

long sys_recvmsg(int fd, msghdr* message, int flags) {
  auto* socket = description_as<Socket>(fd);
  if (!socket) return not_a_socket(fd);
  if (flags & (MSG_OOB | MSG_ERRQUEUE)) return -EAGAIN;
  const long count = read_from(fd, {message->msg_iov, message->msg_iovlen}, flags);
  if (count < 0) return count;
  auto* unix_socket = as_unix(*socket);
  store_rights(unix_socket ? std::exchange(unix_socket->rights_received, {}) : UnixSocket::Rights(),
               *message, flags);
  if (socket->type == SOCK_DGRAM) {
    store_address(*socket, true, message->msg_name, &message->msg_namelen);
  } else {
    message->msg_namelen = 0;
  }
  return count;
}

long sys_sendto(int fd, void* from, std::size_t size, int flags, void* address,
                socklen_t address_size) {
  auto parts = one_part(from, size);
  const msghdr message{address, address_size, parts.data(), parts.size()};
  return sys_sendmsg(fd, &message, flags);
}

long sys_recvfrom(int fd, void* to, std::size_t size, int flags, void* address,
                  socklen_t* address_size) {
  auto parts = one_part(to, size);
  msghdr message{address, address ? *address_size : 0, parts.data(), parts.size()};
  const long count = sys_recvmsg(fd, &message, flags);
  if (count >= 0 && address) *address_size = message.msg_namelen;
  return count;
}

template <auto transfer>
long for_each_message(int fd, mmsghdr* messages, unsigned count, int flags) {
  for (unsigned done = 0; done < count; ++done) {
    const long size =
        transfer(fd, &messages[done].msg_hdr, done > 0 ? flags | MSG_DONTWAIT : flags);
    if (size < 0) return done > 0 ? done : size;
    messages[done].msg_len = static_cast<unsigned>(size);
  }
  return count;
}

}  // namespace

void install_socket_calls() {
  handle(SYS_socket, sys_socket);
  handle(SYS_socketpair, sys_socketpair);
  handle(SYS_bind, on_socket<sys_bind>);
  handle(SYS_connect, on_socket<sys_connect>);
  handle(SYS_listen, on_socket<sys_listen>);
  handle(SYS_accept, on_socket<sys_accept>);
  handle(SYS_accept4, on_socket<sys_accept4>);
  handle(SYS_shutdown, on_socket<sys_shutdown>);
  handle(SYS_getsockname, on_socket<sys_getsockname>);
  handle(SYS_getpeername, on_socket<sys_getpeername>);
  handle(SYS_sendmsg, sys_sendmsg);
  handle(SYS_recvmsg, sys_recvmsg);
  handle(SYS_sendmmsg, for_each_message<sys_sendmsg>);
  handle(SYS_recvmmsg, for_each_message<sys_recvmsg>);
  handle(SYS_sendto, sys_sendto);
  handle(SYS_recvfrom, sys_recvfrom);
  handle(SYS_splice, [] { return -EINVAL; });  // callers then copy the bytes themselves
}

}  // namespace logquake::loader
