#include "loader/net/unix_socket.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/channel.h"
#include "loader/files/overlay.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

std::vector<UnixSocket*> unix_sockets;

bool is_abstract(std::string_view name) { return name.starts_with('\0'); }

}  // namespace

UnixSocket::UnixSocket(int socket_type) : Socket(AF_UNIX, socket_type), process_(own_process().id) {
  unix_sockets.push_back(this);
}

UnixSocket::~UnixSocket() {
  std::erase(unix_sockets, this);
  for (auto* other : unix_sockets) {
    if (other->peer_ != this) continue;
    other->peer_ = nullptr;
    other->output_ended_ = true;
    other->input_ended_ = type != SOCK_DGRAM;
    other->notify();
  }
}

void UnixSocket::join(UnixSocket& peer) {
  peer_ = &peer;
  peer.peer_ = this;
  peer_process = peer.process_;
  peer.peer_process = process_;
}

long UnixSocket::bind_name(std::string_view name) {
  if (!own_name.empty()) return -EINVAL;
  if (is_abstract(name)) {
    if (std::ranges::count(unix_sockets, name, &UnixSocket::own_name) > 0) return -EADDRINUSE;
  } else if (!name.empty()) {
    auto location = locate(AT_FDCWD, name, AT_SYMLINK_NOFOLLOW);
    if (const long error = create_at(location, S_IFSOCK | ACCESSPERMS))
      return error == -EEXIST ? -EADDRINUSE : error;
    file_ = InodeReference(location.inode);
  }
  own_name = name;
  return 0;
}

long UnixSocket::connect_name(std::string_view name) {
  if (type != SOCK_DGRAM && is_connected()) return -EISCONN;
  const auto location = is_abstract(name) ? Location{} : locate(AT_FDCWD, name);
  if (location.error != 0) return location.error;
  if (!location.inode && S_ISSOCK(location.status.st_mode))
    return refuse("connect to " + location.path + " (a socket of this computer: use TCP)",
                  ECONNREFUSED);
  const auto found = std::ranges::find_if(unix_sockets, [&](const UnixSocket* each) {
    if (each->type != type || (type != SOCK_DGRAM && !each->is_listening_)) return false;
    return is_abstract(name) ? each->own_name == name
                             : location.inode && each->file_.get() == location.inode;
  });
  if (found == unix_sockets.end()) return -ECONNREFUSED;
  auto& server = **found;
  peer_name = server.own_name;
  if (type == SOCK_DGRAM) {
    peer_ = &server;
    output_ended_ = false;
    return 0;
  }
  auto* accepted = new UnixSocket(type);
  server.backlog_.emplace_back(accepted);
  accepted->own_name = server.own_name;
  accepted->process_ = server.process_;
  join(*accepted);
  server.notify();
  return 0;
}

long UnixSocket::listen() {
  if (type == SOCK_DGRAM) return -EOPNOTSUPP;
  is_listening_ = true;
  return 0;
}

long UnixSocket::accept(int flags) {
  if (!is_listening_) return -EINVAL;
  if (backlog_.empty()) return -EAGAIN;
  const auto accepted = backlog_.front();
  backlog_.erase(backlog_.begin());
  accepted.get()->open_flags = O_RDWR | (flags & O_NONBLOCK);
  return share_description(*accepted.get(), flags);
}

long UnixSocket::shutdown(int how) {
  if (how != SHUT_WR) input_ended_ = true;
  if (how != SHUT_RD) output_ended_ = true;
  if (how == SHUT_RDWR) is_listening_ = false;
  if (peer_ && type != SOCK_DGRAM) {
    peer_->input_ended_ = peer_->input_ended_ || output_ended_;
    peer_->notify();
  }
  notify();
  return 0;
}

// A stream's read goes on across messages, but stops at one that carries descriptors.
long UnixSocket::read(std::span<char> to, int flags) {
  rights_received.clear();
  if (type != SOCK_DGRAM && !is_connected()) return -ENOTCONN;
  const bool is_stream = type == SOCK_STREAM;
  const bool was_full = room() <= 0;
  awaited_ = is_stream && (flags & MSG_WAITALL) && !(flags & MSG_DONTWAIT) ? std::ssize(to) : 0;
  if (was_full && room() > 0 && peer_) peer_->notify();
  if (queued_bytes_ < awaited_ && !input_ended_) return -EAGAIN;
  if (input_.empty()) return input_ended_ || to.empty() ? 0 : -EAGAIN;
  std::size_t filled = 0;
  for (auto& message : input_) {
    const auto count = message.bytes.copy(to.data() + filled, to.size() - filled);
    filled += count;
    const bool is_last = !is_stream || filled == to.size() || !message.rights.empty();
    if (!(flags & MSG_PEEK)) {
      queued_bytes_ -= is_stream ? count : message.bytes.size();
      message.bytes.erase(0, is_stream ? count : std::string::npos);
      rights_received = std::exchange(message.rights, {});
    }
    if (is_last) break;
  }
  if (is_stream)
    std::erase_if(input_, [](const Message& message) { return message.bytes.empty(); });
  if (!is_stream && !(flags & MSG_PEEK)) input_.erase(input_.begin());
  if (was_full) (peer_ ? peer_ : this)->notify();
  return filled;
}

long UnixSocket::write(std::string_view bytes, int flags) {
  if (output_ended_) return type == SOCK_DGRAM ? -ECONNREFUSED : -EPIPE;
  if (!peer_) return -ENOTCONN;
  if (peer_->room() <= 0) return -EAGAIN;
  if (type == SOCK_STREAM && bytes.empty()) return 0;
  if (type == SOCK_STREAM && (flags & MSG_DONTWAIT))
    bytes = bytes.substr(0, std::max(peer_->room(), page_bytes));
  peer_->input_.push_back({std::string(bytes), std::exchange(rights_to_send, {})});
  peer_->queued_bytes_ += std::ssize(bytes);
  peer_->notify();
  return std::ssize(bytes);
}

unsigned UnixSocket::readiness() const {
  if (is_listening_) return backlog_.empty() ? 0 : POLLIN;
  return (input_.empty() ? 0 : POLLIN) | (!peer_ || peer_->room() > 0 ? POLLOUT : 0) |
         (input_ended_ ? POLLIN | POLLRDHUP : 0) | (input_ended_ && output_ended_ ? POLLHUP : 0);
}

long UnixSocket::readable_bytes() const {
  return type == SOCK_DGRAM && !input_.empty() ? std::ssize(input_.front().bytes) : queued_bytes_;
}

// About Linux's default, which also charges for each message.
long UnixSocket::room() const {
  return std::max((256 << 10) - 512 * std::ssize(input_), awaited_) - queued_bytes_;
}

}  // namespace logquake::loader
