// Unix domain sockets, IPv6, UDP and the options of TCP.
#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <string>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace socket_cases_detail {

template <class Address>
int bind_to(int fd, const Address& address) {
  return bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

template <class Address>
int connect_to(int fd, const Address& address) {
  return connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address);
}

sockaddr_un unix_address(const std::string& path) {
  sockaddr_un address{AF_UNIX, {}};
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  return address;
}

sockaddr_in local_port(int port) {
  return {AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}};
}

sockaddr_in resolved(const char* name, const char* port) {
  const addrinfo hints{.ai_family = AF_INET};
  addrinfo* found = nullptr;
  require(getaddrinfo(name, port, &hints, &found) == 0);
  return *reinterpret_cast<const sockaddr_in*>(found->ai_addr);
}

template <class Value>
void set_option(int fd, int level, int name, Value value) {
  require(setsockopt(fd, level, name, &value, sizeof value) == 0);
}

// Sends a descriptor, or receives one and returns it.
int pass_descriptor(int channel, int fd = -1) {
  struct {
    std::size_t size;
    int level;
    int type;
    int fd;
  } control{CMSG_LEN(sizeof fd), SOL_SOCKET, SCM_RIGHTS, fd};
  char byte = 'x';
  iovec part{&byte, 1};
  msghdr message{nullptr, 0, &part, 1, &control, sizeof control};
  require((fd >= 0 ? sendmsg(channel, &message, 0) : recvmsg(channel, &message, 0)) == 1);
  return control.fd;
}

void unix_sockets() {
  const auto address = unix_address("/tmp/service.sock");
  const int listener = socket(AF_UNIX, SOCK_STREAM, 0);
  require(bind_to(listener, address) == 0 && listen(listener, 1) == 0);
  require(fails_with(EADDRINUSE, bind_to(socket(AF_UNIX, SOCK_STREAM, 0), address)));
  const pid_t child = in_child([&] {
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    require(connect_to(fd, address) == 0);
    pass_descriptor(fd, open("/etc/hostname", O_RDONLY));
  });
  require(status_of(child) == 0);
  const int accepted = accept(listener, nullptr, nullptr);
  require(take(pass_descriptor(accepted)) == "app-1\n" && take(accepted).empty());
  require(close(listener) == 0 &&
          fails_with(ECONNREFUSED, connect_to(socket(AF_UNIX, SOCK_STREAM, 0), address)));

  std::array<int, 2> ends{};
  require(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends.data()) == 0);
  require(put(ends[0], "one") && put(ends[0], "two") && take(ends[1]) == "one" &&
          take(ends[1]) == "two");
}

void shared_ports() {
  // glibc sorts the two wildcards by connecting one IPv6 socket to each, and asserts on its address.
  const addrinfo passive{.ai_flags = AI_PASSIVE, .ai_socktype = SOCK_STREAM};
  addrinfo* wildcards = nullptr;
  require(getaddrinfo(nullptr, "80", &passive, &wildcards) == 0 && wildcards->ai_next != nullptr);
  const int dual = socket(AF_INET6, SOCK_STREAM, 0);
  require(bind_to(dual, sockaddr_in6{.sin6_family = AF_INET6, .sin6_port = htons(80)}) == 0 &&
          listen(dual, 1) == 0);
  require(fails_with(EADDRINUSE, bind_to(socket(AF_INET, SOCK_STREAM, 0), local_port(80))));
  const int client = socket(AF_INET, SOCK_STREAM, 0);
  require(connect_to(client, local_port(80)) == 0 && put(client, "unread"));
  require(close(accept(dual, nullptr, nullptr)) == 0 && take(client) == "error" &&
          errno == ECONNRESET);
  for (int each = 0; each < 2; ++each) {
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    set_option(fd, SOL_SOCKET, SO_REUSEPORT, 1);
    require(bind_to(fd, local_port(81)) == 0 && listen(fd, 1) == 0);
  }
  const int udp = socket(AF_INET, SOCK_DGRAM, 0);
  const int sender = socket(AF_INET, SOCK_DGRAM, 0);
  require(bind_to(udp, local_port(82)) == 0 && connect_to(sender, local_port(82)) == 0);
  require(put(sender, "datagram") && take(udp) == "datagram");
}

void keepalive_then_reset() {
  const int fd = socket(AF_INET, SOCK_STREAM, 0);
  set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
  set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, 5);
  set_option(fd, SOL_SOCKET, SO_LINGER, linger{1, 0});
  require(connect_to(fd, resolved("kafka", "9092")) == 0 && close(fd) == 0);
}

void udp_metrics() {
  const int fd = socket(AF_INET, SOCK_DGRAM, 0);
  require(connect_to(fd, resolved("statsd", "8125")) == 0 && put(fd, "orders:1|c"));
}

void unknown_host() {
  require(fails_with(EHOSTUNREACH, connect_to(socket(AF_INET, SOCK_STREAM, 0),
                                              resolved("payments.invalid", "80"))));
}

// The test listens on $REAL_PORT and at $REAL_SOCKET.
void child_connects_outside() {
  const pid_t child = in_child([] {
    require(fails_with(ECONNREFUSED, connect_to(socket(AF_UNIX, SOCK_STREAM, 0),
                                                unix_address(std::getenv("REAL_SOCKET")))));
    require(fails_with(ECONNREFUSED, connect_to(socket(AF_INET, SOCK_STREAM, 0),
                                                local_port(std::atoi(std::getenv("REAL_PORT"))))));
  });
  require(status_of(child) == 0);
}

}  // namespace socket_cases_detail

Cases socket_cases() {
  using namespace socket_cases_detail;
  return {{"UnixSockets", unix_sockets},
          {"SharedPorts", shared_ports},
          {"KeepaliveThenReset", keepalive_then_reset},
          {"UdpMetrics", udp_metrics},
          {"UnknownHost", unknown_host},
          {"ChildConnectsOutside", child_connects_outside}};
}

}  // namespace logquake::guest
