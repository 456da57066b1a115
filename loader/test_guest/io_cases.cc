// Descriptors, readiness and sockets.
#include <fcntl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/timerfd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <string>
#include <thread>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace {

void pipes() {
  std::array<int, 2> ends{};
  require(pipe2(ends.data(), O_NONBLOCK) == 0 && ends[0] == 3);  // none is inherited
  require(dup2(ends[1], 50) == 50 && close(ends[1]) == 0 && put(50, "a") && take(ends[0]) == "a");
  const std::string large(1 << 20, 'x');
  require(write(50, large.data(), large.size()) == 1 << 16 &&
          fails_with(EAGAIN, write(50, "x", 1)));
  std::signal(SIGPIPE, SIG_IGN);
  require(close(ends[0]) == 0 && fails_with(EPIPE, write(50, "x", 1)));

  require(socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0);
  const std::jthread writer([&] { require(put(ends[1], large) && put(ends[1], large)); });
  std::string received(2 * large.size(), '\0');
  require(recv(ends[0], received.data(), received.size(), MSG_WAITALL) == std::ssize(received));
}

void readiness() {
  const int counter = eventfd(0, 0);
  const long start = clock_ms();
  pollfd entry{counter, POLLIN, 0};
  require(poll(&entry, 1, 250) == 0 && has_taken(250, start));
  const std::jthread later([&] {
    sleep(1);
    eventfd_write(counter, 1);
  });
  fd_set set{};
  FD_SET(counter, &set);
  require(select(counter + 1, &set, nullptr, nullptr, nullptr) == 1 && has_taken(1250, start));

  for (const unsigned mode : std::array<unsigned, 3>{0, EPOLLET, EPOLLONESHOT}) {
    const int epoll = epoll_create1(0);
    epoll_event event{EPOLLIN | mode, {}};
    require(epoll_ctl(epoll, EPOLL_CTL_ADD, counter, &event) == 0);
    require(epoll_wait(epoll, &event, 1, 0) == 1);
    require(epoll_wait(epoll, &event, 1, 0) == (mode == 0 ? 1 : 0));
    eventfd_write(counter, 1);
    require(epoll_wait(epoll, &event, 1, 0) == (mode == EPOLLONESHOT ? 0 : 1));
  }
}

void timer_descriptors() {
  const long start = clock_ms();
  const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
  const itimerspec setting{{2, 0}, {1, 0}};
  eventfd_t count = 0;
  require(timerfd_settime(timer, 0, &setting, nullptr) == 0);
  require(eventfd_read(timer, &count) == 0 && count == 1 && has_taken(1000, start));
  sleep(7);
  require(eventfd_read(timer, &count) == 0 && count == 3);
}

const sockaddr* address_of(const char* host, int port) {
  addrinfo* found = nullptr;
  return getaddrinfo(host, std::to_string(port).c_str(), nullptr, &found) == 0 ? found->ai_addr
                                                                               : nullptr;
}

int connect_to(const char* host, int port) {
  const int fd = socket(AF_INET, SOCK_STREAM, 0);
  return connect(fd, address_of(host, port), sizeof(sockaddr_in)) == 0 ? fd : -1;
}

int listen_on(int port) {
  const int fd = socket(AF_INET, SOCK_STREAM, 0);
  return bind(fd, address_of("localhost", port), sizeof(sockaddr_in)) == 0 && listen(fd, 1) == 0
             ? fd
             : -1;
}

void own_ports() {
  const int listener = listen_on(0);
  sockaddr_in address{};
  socklen_t size = sizeof address;
  require(getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size) == 0);
  require(fails_with(EADDRINUSE, listen_on(ntohs(address.sin_port))));
  const int client = connect_to("localhost", ntohs(address.sin_port));
  const int server = accept(listener, nullptr, nullptr);
  require(put(client, "ping") && shutdown(client, SHUT_WR) == 0);
  require(take(server) == "ping" && take(server).empty() && put(server, "pong") &&
          take(client) == "pong");
  const timeval timeout{3, 0};
  const long start = clock_ms();
  setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  require(take(client) == "error" && errno == EAGAIN && has_taken(3000, start));
}

void interfaces() {
  ifaddrs* entry = nullptr;
  require(getifaddrs(&entry) == 0);
  std::string names;
  for (; entry; entry = entry->ifa_next) {
    if (entry->ifa_addr) names.append(entry->ifa_name).append(" ");
  }
  require(names == "lo eth0 ");
}

void tcp_client() {
  require(fails_with(ECONNREFUSED, connect_to("kafka", 9092)));
  const int fd = connect_to("kafka", 9092);
  require(put(fd, "ping") && take(fd) == "pong");
  require(take(fd) == "error" && errno == ECONNRESET);
  require(fails_with(EPIPE, send(fd, "x", 1, MSG_NOSIGNAL)));
}

void tcp_server() {
  const int listener = listen_on(8080);
  const int fd = accept(listener, nullptr, nullptr);
  require(put(fd, take(fd) + "!") && close(fd) == 0 && close(listener) == 0);
}

}  // namespace

Cases io_cases() {
  return {
      {"Pipes", pipes},         {"Readiness", readiness},   {"TimerDescriptors", timer_descriptors},
      {"OwnPorts", own_ports},  {"Interfaces", interfaces}, {"TcpClient", tcp_client},
      {"TcpServer", tcp_server}};
}

}  // namespace logquake::guest
