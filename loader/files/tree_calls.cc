// The system calls that change directories and the attributes of files.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <ctime>

#include "loader/base/calls.h"
#include "loader/base/machine.h"
#include "loader/base/text.h"
#include "loader/files/paths.h"

namespace logquake::loader {
namespace {

Location locate_entry(int directory, const char* path) {
  return locate(directory, path, AT_SYMLINK_NOFOLLOW);
}

long sys_mkdirat(int directory, const char* path, unsigned mode) {
  auto location = locate_entry(directory, path);
  return create_at(location, S_IFDIR | (mode & ALLPERMS));
}

long sys_symlinkat(const char* target, int directory, const char* path) {
  if (*target == '\0') return -ENOENT;
  auto location = locate_entry(directory, path);
  if (const long error = create_at(location, S_IFLNK | ACCESSPERMS)) return error;
  return std::min(location.inode->write(target, 0), 0L);
}

long remove_entry(const Location& location, bool as_directory) {
  if (location.error != 0) return location.error;
  if (location.is_directory() != as_directory) return as_directory ? -ENOTDIR : -EISDIR;
  if (!location.can_change_entry())
    return location.can_change_file() ? -EBUSY : refuse_write(location);
  if (location.inode->entries) return -ENOTEMPTY;
  begin_file_change();
  location.parent->unlink(base_name(location.path));
  return 0;
}

long sys_unlinkat(int directory, const char* path, int flags) {
  return remove_entry(locate_entry(directory, path), flags & AT_REMOVEDIR);
}

long sys_linkat(int from_directory, const char* from_path, int to_directory, const char* to_path,
                int flags) {
  const auto from = locate(from_directory, from_path,
                           flags & AT_SYMLINK_FOLLOW ? flags : flags | AT_SYMLINK_NOFOLLOW);
  const auto to = locate_entry(to_directory, to_path);
  if (from.error != 0) return from.error;
  if (!to.is_vacant) return to.error != 0 ? to.error : -EEXIST;
  if (!to.can_change_entry()) return refuse_write(to);
  if (!from.can_change_file()) return -EXDEV;
  if (from.is_directory()) return -EPERM;
  begin_file_change();
  return to.parent->link(base_name(to.path), *from.inode);
}

long sys_renameat(int from_directory, const char* from_path, int to_directory, const char* to_path,
                  int flags) {
  if (flags & ~RENAME_NOREPLACE) return -EINVAL;
  const auto from = locate_entry(from_directory, from_path);
  const auto to = locate_entry(to_directory, to_path);
  if (from.error != 0) return from.error;
  if (to.error != 0 && !to.is_vacant) return to.error;
  if (!from.can_change_entry()) return refuse_write(from);
  if (!to.can_change_entry()) return refuse_write(to);
  if (to.inode && (flags & RENAME_NOREPLACE)) return -EEXIST;
  if (to.inode == from.inode) return 0;
  if (is_within(to.path, from.path)) return -EINVAL;
  begin_file_change();
  if (const long error = to.inode ? remove_entry(to, from.is_directory()) : 0) return error;
  if (const long error = to.parent->link(base_name(to.path), *from.inode)) return error;
  from.parent->unlink(base_name(from.path));
  if (from.is_directory()) follow_rename(from.path, to.path);
  return 0;
}

// Zero if the caller may go on to change the inode.
long begin_change_of(const Location& location) {
  if (location.error != 0) return location.error;
  if (!location.can_change_file()) return refuse_write(location);
  begin_file_change();
  return 0;
}

long change_mode(const Location& location, unsigned mode) {
  if (const long error = begin_change_of(location)) return error;
  location.inode->mode = (location.inode->mode & S_IFMT) | (mode & ALLPERMS);
  return 0;
}

long sys_truncate(const char* path, long size) {
  const auto location = locate(AT_FDCWD, path);
  if (const long error = begin_change_of(location)) return error;
  return location.is_directory() ? -EISDIR : location.inode->resize(size);
}

// Only the second time, that of the last modification, is kept.
long sys_utimensat(int directory, const char* path, const timespec* times, int flags) {
  const auto location =
      path ? locate(directory, path, flags) : locate(directory, "", AT_EMPTY_PATH);
  if (const long error = begin_change_of(location)) return error;
  if (times && times[1].tv_nsec == UTIME_OMIT) return 0;
  location.inode->modified =
      !times || times[1].tv_nsec == UTIME_NOW ? machine.wall_clock() : nanoseconds(times[1]);
  return 0;
}

long sys_utimes(const char* path, const timeval* times) {
  const std::array converted{timespec{},
                             to_timespec(times ? nanoseconds(times[1]) : machine.wall_clock())};
  return sys_utimensat(AT_FDCWD, path, converted.data(), 0);
}

}  // namespace

void install_tree_calls() {
  using Path = const char*;
  handle(SYS_mkdirat, sys_mkdirat);
  handle(SYS_mkdir, [](Path path, unsigned mode) { return sys_mkdirat(AT_FDCWD, path, mode); });
  handle(SYS_symlinkat, sys_symlinkat);
  handle(SYS_symlink, [](Path target, Path path) { return sys_symlinkat(target, AT_FDCWD, path); });
  handle(SYS_unlinkat, sys_unlinkat);
  handle(SYS_unlink, [](Path path) { return sys_unlinkat(AT_FDCWD, path, 0); });
  handle(SYS_rmdir, [](Path path) { return sys_unlinkat(AT_FDCWD, path, AT_REMOVEDIR); });
  handle(SYS_linkat, sys_linkat);
  handle(SYS_link, [](Path from, Path to) { return sys_linkat(AT_FDCWD, from, AT_FDCWD, to, 0); });
  handle(SYS_renameat2, sys_renameat);
  handle(SYS_renameat, [](int from_directory, Path from, int to_directory, Path to) {
    return sys_renameat(from_directory, from, to_directory, to, 0);
  });
  handle(SYS_rename,
         [](Path from, Path to) { return sys_renameat(AT_FDCWD, from, AT_FDCWD, to, 0); });
  handle(SYS_truncate, sys_truncate);
  handle(SYS_utimensat, sys_utimensat);
  handle(SYS_utimes, sys_utimes);
  handle(SYS_fchmodat, [](int directory, Path path, unsigned mode) {
    return change_mode(locate(directory, path), mode);
  });
  handle(SYS_chmod,
         [](Path path, unsigned mode) { return change_mode(locate(AT_FDCWD, path), mode); });
  handle(SYS_fchmod,
         [](int fd, unsigned mode) { return change_mode(locate(fd, "", AT_EMPTY_PATH), mode); });
  // There is one user, so a change of owner changes nothing.
  handle(SYS_fchownat, [](int directory, Path path, int, int, int flags) {
    return begin_change_of(locate(directory, path, flags));
  });
  handle(SYS_chown, [](Path path) { return begin_change_of(locate(AT_FDCWD, path)); });
  handle(SYS_lchown, [](Path path) { return begin_change_of(locate_entry(AT_FDCWD, path)); });
  handle(SYS_fchown, [](int fd) { return begin_change_of(locate(fd, "", AT_EMPTY_PATH)); });
}

}  // namespace logquake::loader
