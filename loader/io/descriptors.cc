#include "loader/io/descriptors.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <memory>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/io/epoll.h"
#include "loader/net/interfaces.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

struct Descriptor {
  Description* description = nullptr;  // owned together with its duplicates
  bool closes_on_exec = false;
};

std::array<Descriptor, max_descriptors> descriptors;

long assign_descriptor(Description& description, int lowest, int flags) {
  if (lowest < 0 || lowest >= max_descriptors) return -EINVAL;
  for (int fd = lowest; fd < max_descriptors; ++fd) {
    if (descriptors[fd].description) continue;
    descriptors[fd] = {&description, (flags & O_CLOEXEC) != 0};
    ++description.descriptor_count;
    return fd;
  }
  return refuse("more than 4096 open files", EMFILE);
}

long sys_dup3(int from, int to, int flags) {
  if (!description_at(from) || to < 0 || to >= max_descriptors) return -EBADF;
  if (from == to) return to;
  close_descriptor(to);
  return duplicate_descriptor(from, to, flags);
}

long sys_fcntl(int fd, int command, long argument) {
  constexpr int changeable = O_NONBLOCK | O_APPEND;
  auto* description = description_at(fd);
  if (!description) return -EBADF;
  const int value = static_cast<int>(argument);
  switch (command) {
    case F_DUPFD:
      return duplicate_descriptor(fd, value, 0);
    case F_DUPFD_CLOEXEC:
      return duplicate_descriptor(fd, value, O_CLOEXEC);
    case F_GETFD:
      return descriptors[fd].closes_on_exec ? FD_CLOEXEC : 0;
    case F_SETFD:
      descriptors[fd].closes_on_exec = value & FD_CLOEXEC;
      return 0;
    case F_GETFL:
      return description->open_flags;
    case F_SETFL:
      description->open_flags = (description->open_flags & ~changeable) | (value & changeable);
      return 0;
    // No other process can hold a lock.
    case F_GETLK:
    case F_OFD_GETLK:
      word_cast<struct flock*>(argument)->l_type = F_UNLCK;
      return 0;
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
      return 0;
    default:
      return -EINVAL;
  }
}

long sys_ioctl(int fd, unsigned request, int* argument) {
  auto* description = description_at(fd);
  if (!description) return -EBADF;
  switch (request) {
    case FIONBIO:
      return sys_fcntl(fd, F_SETFL,
                       (description->open_flags & ~O_NONBLOCK) | (*argument ? O_NONBLOCK : 0));
    case FIONREAD:
      *argument = static_cast<int>(description->readable_bytes());
      return 0;
    case FIOCLEX:
      return sys_fcntl(fd, F_SETFD, FD_CLOEXEC);
    case FIONCLEX:
      return sys_fcntl(fd, F_SETFD, 0);
    default:
      return description->kind() == DescriptionKind::socket ? query_interfaces(request, argument)
                                                            : -ENOTTY;
  }
}

}  // namespace

void Description::notify() {
  ++change_count;
  notify_io();
}

struct stat Description::status_with_mode(unsigned mode) {
  return {.st_ino = 1,
          .st_nlink = 1,
          .st_mode = mode,
          .st_uid = user_id,
          .st_gid = user_id,
          .st_blksize = page_bytes};
}

long add_descriptor(std::unique_ptr<Description> description, int flags) {
  const long fd = assign_descriptor(*description, 0, flags);
  if (fd >= 0) description.release()->open_flags = flags & (O_ACCMODE | O_NONBLOCK | O_APPEND);
  return fd;
}

long duplicate_descriptor(int fd, int lowest, int flags) {
  auto* description = description_at(fd);
  return description ? assign_descriptor(*description, lowest, flags) : -EBADF;
}

long close_descriptor(int fd) {
  auto* description = description_at(fd);
  if (!description) return -EBADF;
  descriptors[fd] = {};
  if (--description->descriptor_count > 0) return 0;
  const std::unique_ptr<Description> last(description);
  if (last->kind() == DescriptionKind::file) {
    call_cost = Cost::free;
  } else {
    remove_from_epolls(*last);
    notify_io();
  }
  return 0;
}

void close_descriptors_on_exec() {
  for (int fd = 0; fd < max_descriptors; ++fd) {
    if (descriptors[fd].closes_on_exec) close_descriptor(fd);
  }
}

Description* description_at(int fd) {
  return fd >= 0 && fd < max_descriptors ? descriptors[fd].description : nullptr;
}

void install_descriptor_calls() {
  handle(SYS_close, close_descriptor);
  handle(SYS_dup, [](int fd) { return duplicate_descriptor(fd, 0, 0); });
  handle(SYS_dup2, [](int from, int to) { return sys_dup3(from, to, 0); });
  handle(SYS_dup3, sys_dup3);
  handle(SYS_fcntl, sys_fcntl, Cost::free);
  handle(SYS_ioctl, sys_ioctl, Cost::free);
}

}  // namespace logquake::loader
