#include "loader/io/transfer.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "loader/base/calls.h"
#include "loader/process/processes.h"
#include "loader/threads/scheduler.h"
#include "loader/threads/signals.h"

namespace logquake::loader {
namespace {

std::span<char> buffer_of(const iovec& part) {
  return {static_cast<char*>(part.iov_base), std::min(part.iov_len, max_transfer_bytes)};
}

long read_scattered(Description& description, std::span<const iovec> parts, int flags) {
  if (parts.size() == 1) return description.read(buffer_of(parts[0]), flags);
  std::size_t size = 0;
  for (const auto& part : parts) size += buffer_of(part).size();
  std::string bytes(std::min(size, max_transfer_bytes), '\0');
  const long count = description.read(bytes, flags);
  std::string_view rest(bytes.data(), std::max(count, 0L));
  for (const auto& part : parts)
    rest.remove_prefix(rest.copy(buffer_of(part).data(), part.iov_len));
  return count;
}

long write_gathered(Description& description, std::span<const iovec> parts, int flags) {
  if (parts.size() == 1)
    return description.write({buffer_of(parts[0]).data(), buffer_of(parts[0]).size()}, flags);
  std::string bytes;
  for (const auto& part : parts)
    bytes.append(buffer_of(part).data(), std::min(part.iov_len, max_transfer_bytes - bytes.size()));
  return description.write(bytes, flags);
}

}  // namespace

long read_from(int fd, std::span<const iovec> parts, int flags) {
  auto* description = description_at(fd);
  if (!description || (description->open_flags & O_ACCMODE) == O_WRONLY) return -EBADF;
  if (description->open_flags & O_NONBLOCK) flags |= MSG_DONTWAIT;
  const long count = read_scattered(*description, parts, flags);
  return count == -EAGAIN ? wait_until_ready(*description, description->receive_timeout, flags)
                          : count;
}

long write_to(int fd, std::span<const iovec> parts, int flags) {
  auto* description = description_at(fd);
  if (!description || (description->open_flags & O_ACCMODE) == O_RDONLY) return -EBADF;
  if (description->open_flags & O_NONBLOCK) flags |= MSG_DONTWAIT;
  const long count = write_gathered(*description, parts, flags);
  if (count == -EPIPE && !(flags & MSG_NOSIGNAL)) send_signal(own_process(), SIGPIPE, {}, current);
  return count == -EAGAIN ? wait_until_ready(*description, description->send_timeout, flags)
                          : count;
}

long wait_until_ready(const Description& description, long timeout, int flags) {
  if ((description.open_flags & O_NONBLOCK) || (flags & MSG_DONTWAIT)) return -EAGAIN;
  return block_on_io(timeout > 0 ? machine.now + timeout : never, -EAGAIN);
}

void install_transfer_calls() {
  handle(SYS_read,
         [](int fd, void* to, std::size_t size) { return read_from(fd, one_part(to, size)); });
  handle(SYS_write,
         [](int fd, void* from, std::size_t size) { return write_to(fd, one_part(from, size)); });
  handle(SYS_readv, [](int fd, const iovec* parts, unsigned count) {
    return read_from(fd, {parts, count});
  });
  handle(SYS_writev, [](int fd, const iovec* parts, unsigned count) {
    return write_to(fd, {parts, count});
  });
}

}  // namespace logquake::loader
