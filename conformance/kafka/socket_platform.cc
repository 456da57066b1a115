#include "conformance/kafka/socket_platform.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <iostream>
#include <stdexcept>
#include <string>

#include "models/protocol/wire/primitives.h"

namespace logquake::kafka::conformance {
namespace {

class SocketLink : public Link {
 public:
  SocketLink() : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {}
  SocketLink(const SocketLink&) = delete;
  SocketLink& operator=(const SocketLink&) = delete;
  ~SocketLink() override { ::close(socket_); }

  bool connect(std::uint16_t port) const {
    const timeval patience{60, 0};
    const int on = 1;
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    ::setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    const sockaddr_in to{
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    return ::connect(socket_, reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0;
  }

  // That the broker has closed shows when reading.
  void send(const Bytes& frame) override {
    wire::Writer out;
    out.bytes(frame);
    (void)::send(socket_, out.buffer().data(), out.size(), MSG_NOSIGNAL);
  }

  std::optional<Bytes> receive() override {
    const auto length = read(sizeof(std::int32_t));
    if (!length) return std::nullopt;
    return read(static_cast<std::size_t>(wire::Reader(*length).int32()));
  }

  bool has_answer() override {
    pollfd readable{.fd = socket_, .events = POLLIN};
    return ::poll(&readable, 1, 0) > 0;
  }

 private:
  std::optional<Bytes> read(std::size_t size) const {
    Bytes bytes(size);
    if (::recv(socket_, bytes.data(), size, MSG_WAITALL) != std::ssize(bytes)) return std::nullopt;
    return bytes;
  }

  int socket_;
};

}  // namespace

std::unique_ptr<Link> SocketPlatform::dial(BrokerId broker) {
  auto link = std::make_unique<SocketLink>();
  if (!link->connect(ports_.at(static_cast<std::size_t>(broker.value() - 1)))) return nullptr;
  return link;
}

void SocketPlatform::wait(Duration length) { ::poll(nullptr, 0, static_cast<int>(length / 1ms)); }

void SocketPlatform::order(std::string_view deed, BrokerId broker) {
  std::cout << deed << ' ' << broker.value() << std::endl;
  std::string done;
  if (!std::getline(std::cin, done))
    throw std::runtime_error("the script that starts and stops the brokers does not respond");
}

}  // namespace logquake::kafka::conformance
