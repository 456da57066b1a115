// A socket whose only peer is the loader, which answers requests with datagrams.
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
  unsigned readiness() const override { return POLLOUT | (replies_.empty() ? 0 : POLLIN); }
  long readable_bytes() const override {
    return replies_.empty() ? 0 : std::ssize(replies_.front());
  }

  long read(std::span<char> to, int flags) override {
    if (replies_.empty()) return -EAGAIN;
    const long count = replies_.front().copy(to.data(), to.size());
    if (!(flags & MSG_PEEK)) replies_.erase(replies_.begin());
    return count;
  }

 protected:
  void reply(std::string datagram) {
    constexpr std::size_t max_queued = 256;
    if (replies_.size() < max_queued) replies_.push_back(std::move(datagram));
    notify();
  }

 private:
  std::vector<std::string> replies_;
};

}  // namespace logquake::loader
