#include "loader/io/descriptors.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <memory>
#include <string>
#include <vector>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/files/locks.h"
#include "loader/io/epoll.h"
#include "loader/io/pipe.h"
#include "loader/net/interfaces.h"
#include "loader/process/processes.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

std::vector<Descriptor>& descriptors() { return own_process().descriptors; }

int descriptor_limit() { return static_cast<int>(own_process().limits[RLIMIT_NOFILE].rlim_cur); }

long sys_dup3(int from, int to, int flags) {
  if (!description_at(from) || to < 0 || to >= descriptor_limit()) return -EBADF;
  if (from == to) return to;
  close_descriptor(to);
  return share_description(*description_at(from), flags, to);
}

long sys_close_range(unsigned first, unsigned last, unsigned flags) {
  if (first > last) return -EINVAL;
  if (!(flags & CLOSE_RANGE_CLOEXEC)) close_descriptors(first, last);
  for (auto fd = first; fd <= last && fd < descriptors().size(); ++fd)
    descriptors()[fd].closes_on_exec = true;
  return 0;
}

long sys_fcntl(int fd, int command, long argument) {
  constexpr int changeable = O_NONBLOCK | O_APPEND;
  auto* description = description_at(fd);
  if (!description) return -EBADF;
  const int value = static_cast<int>(argument);
  switch (command) {
    case F_DUPFD:
      return share_description(*description, 0, value);
    case F_DUPFD_CLOEXEC:
      return share_description(*description, O_CLOEXEC, value);
    case F_GETFD:
      return descriptors()[fd].closes_on_exec ? FD_CLOEXEC : 0;
    case F_SETFD:
      descriptors()[fd].closes_on_exec = value & FD_CLOEXEC;
      return 0;
    case F_GETFL:
      return description->open_flags;
    case F_SETFL:
      description->open_flags = (description->open_flags & ~changeable) | (value & changeable);
      return 0;
    case F_GETLK:
    case F_OFD_GETLK:
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
      return lock_range(*description, command, *word_cast<struct flock*>(argument));
    case F_GETPIPE_SZ:
    case F_SETPIPE_SZ:
      return S_ISFIFO(description->status().st_mode) ? pipe_bytes : -EBADF;
    case F_SETOWN:  // no SIGIO is sent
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
    case FIOASYNC:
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

DescriptionReference::~DescriptionReference() {
  if (!description_ || --description_->reference_count > 0) return;
  const std::unique_ptr<Description> last(description_);
  release_locks(*last);
  if (last->kind() == DescriptionKind::file) return;
  remove_from_epolls(*last);
  notify_io();
}

long add_descriptor(std::unique_ptr<Description> description, int flags) {
  description->open_flags = flags & (O_ACCMODE | O_NONBLOCK | O_APPEND | O_SYNC);
  const DescriptionReference reference(description.release());
  return share_description(*reference.get(), flags);
}

long share_description(Description& description, int flags, int lowest) {
  if (lowest < 0 || lowest >= descriptor_limit()) return -EINVAL;
  int fd = lowest;
  while (description_at(fd)) ++fd;
  if (fd >= descriptor_limit())
    return refuse("more than " + std::to_string(descriptor_limit()) + " open files", EMFILE);
  if (fd >= std::ssize(descriptors())) descriptors().resize(fd + 1);
  descriptors()[fd] = {DescriptionReference(&description), (flags & O_CLOEXEC) != 0};
  return fd;
}

long close_descriptor(int fd) {
  const auto* description = description_at(fd);
  if (!description) return -EBADF;
  if (description->kind() == DescriptionKind::file) {
    call_cost = Cost::free;
    release_process_locks(*description);
  }
  descriptors()[fd] = Descriptor();
  return 0;
}

void close_descriptors(unsigned first, unsigned last) {
  for (auto fd = first; fd <= last && fd < descriptors().size(); ++fd)
    close_descriptor(static_cast<int>(fd));
}

void close_descriptors_on_exec() {
  for (int fd = 0; fd < std::ssize(descriptors()); ++fd) {
    if (descriptors()[fd].closes_on_exec) close_descriptor(fd);
  }
}

Description* description_at(int fd) {
  return fd >= 0 && fd < std::ssize(descriptors()) ? descriptors()[fd].description.get() : nullptr;
}

void install_descriptor_calls() {
  handle(SYS_close, close_descriptor);
  handle(SYS_close_range, sys_close_range);
  handle(SYS_flock, [](int fd, int operation) {
    return description_at(fd) ? lock_whole_file(*description_at(fd), operation) : -EBADF;
  });
  handle(SYS_dup, [](int fd) { return sys_fcntl(fd, F_DUPFD, 0); });
  handle(SYS_dup2, [](int from, int to) { return sys_dup3(from, to, 0); });
  handle(SYS_dup3, sys_dup3);
  handle(SYS_fcntl, sys_fcntl, Cost::free);
  handle(SYS_ioctl, sys_ioctl, Cost::free);
}

}  // namespace logquake::loader
