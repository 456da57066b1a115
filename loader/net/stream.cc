#include "loader/net/stream.h"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <span>
#include <string_view>
#include <utility>

#include "loader/base/channel.h"
#include "loader/base/host.h"

namespace logquake::loader {

Stream::~Stream() {
  if (!peer_) return;
  peer_->peer_ = nullptr;
  if (closes_with_reset()) {
    peer_->error_ = ECONNRESET;
    peer_->output_ended_ = true;
  }
  peer_->end_input();
}

void Stream::join(Stream& peer) {
  peer_ = &peer;
  peer.peer_ = this;
}

long Stream::read(std::span<char> to, int flags) {
  if (to.empty()) return 0;
  const bool was_full = room() <= 0;
  awaited_ = (flags & MSG_WAITALL) && !(flags & MSG_DONTWAIT) ? std::ssize(to) : 1;
  long count = -EAGAIN;
  if (input_ended_ || readable_bytes() >= awaited_)
    count = input_.copy(to.data(), to.size(), consumed_);
  if (count > 0 && !(flags & MSG_PEEK)) consumed_ += count;
  if (consumed_ > readable_bytes()) input_.erase(0, std::exchange(consumed_, 0));
  if (was_full && room() > 0 && peer_) peer_->notify();
  return count == 0 ? -take_error() : count;
}

long Stream::write(std::string_view bytes, int flags) {
  if (output_ended_) return -EPIPE;
  if (!peer_) return -ENOTCONN;
  if (peer_->room() <= 0) return -EAGAIN;
  // A blocking write is taken whole.
  if (flags & MSG_DONTWAIT) bytes = bytes.substr(0, std::max(peer_->room(), page_bytes));
  peer_->deliver(bytes);
  return std::ssize(bytes);
}

unsigned Stream::readiness() const {
  const unsigned in = readable_bytes() > 0 ? POLLIN : 0;
  const unsigned out = !peer_ || peer_->room() > 0 ? POLLOUT : 0;
  return in | out | (input_ended_ ? POLLIN | POLLRDHUP : 0) |
         (input_ended_ && output_ended_ ? POLLHUP : 0) | (error_ != 0 ? POLLERR : 0);
}

long Stream::shutdown(int how) {
  if (how != SHUT_WR) end_input();
  if (how != SHUT_RD) {
    output_ended_ = true;
    if (peer_) peer_->end_input();
  }
  return 0;
}

void Stream::deliver(std::string_view bytes) {
  if (readable_bytes() > 128 << 20)
    fail("the program left more than 128 MiB unread on one connection");
  input_.append(bytes);
  notify();
}

void Stream::end_input() {
  input_ended_ = true;
  notify();
}

bool Stream::closes_with_reset() const {
  return readable_bytes() > 0 ||
         (option(SOL_SOCKET, SO_LINGER) != 0 && option(SOL_SOCKET, SO_LINGER, 1) == 0);
}

long Stream::room() const {
  const long capacity = 256 << 10;  // about Linux's default
  return std::max(capacity, awaited_) - readable_bytes();
}

}  // namespace logquake::loader
