// The queue of a UDP or netlink socket.
#pragma once

#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "loader/net/socket.h"

namespace logquake::loader {

class DatagramSocket : public Socket {
 public:
  explicit DatagramSocket(int socket_family) : Socket(socket_family, SOCK_DGRAM) {}

  bool is_connected() const override { return remote.address != 0; }
  unsigned readiness() const override { return POLLOUT | (input_.empty() ? 0 : POLLIN); }
  long readable_bytes() const override {
    return input_.empty() ? 0 : std::ssize(input_.front().bytes);
  }

  /// Afterwards, `remote` is the datagram's sender.
  long read(std::span<char> to, int flags) override {
    if (input_.empty()) return -EAGAIN;
    const long count = input_.front().bytes.copy(to.data(), to.size());
    remote = input_.front().sender;
    if (!(flags & MSG_PEEK)) input_.erase(input_.begin());
    return count;
  }

 protected:
  void receive(std::string bytes, Endpoint sender = {}) {
    constexpr std::size_t max_queued = 256;
    if (input_.size() < max_queued) input_.push_back({std::move(bytes), sender});
    notify();
  }

 private:
  struct Datagram {
    std::string bytes;
    Endpoint sender;
  };

  std::vector<Datagram> input_;
};

}  // namespace logquake::loader
