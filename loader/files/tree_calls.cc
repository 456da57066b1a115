// The system calls that change directories and the attributes of files.
#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <ctime>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/base/text.h"
#include "loader/files/disk.h"
#include "loader/files/file.h"
#include "loader/files/inotify.h"
#include "loader/files/overlay.h"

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

bool is_mount_point(const Location& location) {
  return location.is_directory() &&
         (location.path == "/tmp" ||
          (location.storage == Storage::volume &&
           locate(AT_FDCWD, parent_path(location.path)).storage != Storage::volume));
}

long removal_error(const Location& location, bool as_directory) {
  if (location.error != 0) return location.error;
  if (location.is_directory() != as_directory) return as_directory ? -ENOTDIR : -EISDIR;
  if (is_mount_point(location)) return -EBUSY;
  return as_directory && !list_directory(location).empty() ? -ENOTEMPTY : 0;
}

long remove_entry(const Location& location, bool as_directory) {
  if (const long error = removal_error(location, as_directory)) return error;
  begin_file_change(location.storage);
  if (const long error = unlink_at(location)) return error;
  report_file_event(location, IN_DELETE);
  return 0;
}

long sys_unlinkat(int directory, const char* path, int flags) {
  return remove_entry(locate_entry(directory, path), flags & AT_REMOVEDIR);
}

long sys_linkat(int from_directory, const char* from_path, int to_directory, const char* to_path,
                int flags) {
  auto from = locate(from_directory, from_path,
                     flags & AT_SYMLINK_FOLLOW ? flags : flags | AT_SYMLINK_NOFOLLOW);
  const auto to = locate_entry(to_directory, to_path);
  if (from.error != 0) return from.error;
  if (!to.is_vacant) return to.error != 0 ? to.error : -EEXIST;
  if (from.is_directory()) return -EPERM;
  begin_file_change(to.storage);
  if (const long error = copy_up(from)) return error;
  if (const long error = link_at(to, *from.inode)) return error;
  report_file_event(to, IN_CREATE);
  return 0;
}

long sys_renameat(int from_directory, const char* from_path, int to_directory, const char* to_path,
                  int flags) {
  if (flags & ~RENAME_NOREPLACE) return -EINVAL;
  auto from = locate_entry(from_directory, from_path);
  auto to = locate_entry(to_directory, to_path);
  if (from.error != 0) return from.error;
  if (to.error != 0 && !to.is_vacant) return to.error;
  if (!to.is_vacant && (flags & RENAME_NOREPLACE)) return -EEXIST;
  if (to.path == from.path || (to.inode && to.inode == from.inode)) return 0;
  if (is_within(to.path, from.path)) return -EINVAL;
  if (is_mount_point(from)) return -EBUSY;
  if (const long error = to.is_vacant ? 0 : removal_error(to, from.is_directory())) return error;
  begin_file_change(std::max(from.storage, to.storage));
  if (const long error = copy_up(from)) return error;
  const bool is_unsynced = to.storage == Storage::volume && from.inode->durable.is_dirty;
  if (const long error = link_at(to, *from.inode)) return error;
  if (const long error = unlink_at(from, to.storage == Storage::volume)) return error;
  follow_rename(from.path, to.path);
  if (is_unsynced) emit(FrameKind::renamed_unsynced, 0, 0, to.path);
  to.status = from.status;
  report_file_event(from, IN_MOVED_FROM);
  report_file_event(to, IN_MOVED_TO);
  return 0;
}

// Copies a host's file up, and applies `change` to the inode.
long change_inode(Location location, auto change) {
  if (location.description) return 0;
  // A descriptor of a host's file stays one, although another call may have copied the file since.
  if (location.error == 0 && !location.inode)
    location = locate_entry(AT_FDCWD, location.path.c_str());
  if (location.error == 0) begin_file_change(location.storage);
  if (const long error = copy_up(location)) return error;
  change(*location.inode);
  report_file_event(location, IN_ATTRIB);
  return 0;
}

long change_mode(const Location& location, unsigned mode) {
  return change_inode(
      location, [mode](Inode& inode) { inode.mode = (inode.mode & S_IFMT) | (mode & ALLPERMS); });
}

long sys_truncate(const char* path, long size) {
  auto location = locate(AT_FDCWD, path);
  if (location.error == 0 && location.is_directory()) return -EISDIR;
  if (const long error = copy_up(location)) return error;
  return File(std::move(location)).resize(size);
}

// Only the second time, that of the last modification, is kept.
long sys_utimensat(int directory, const char* path, const timespec* times, int flags) {
  return change_inode(path ? locate(directory, path, flags) : locate(directory, "", AT_EMPTY_PATH),
                      [times](Inode& inode) {
                        if (times && times[1].tv_nsec == UTIME_OMIT) return;
                        inode.modified = !times || times[1].tv_nsec == UTIME_NOW
                                             ? machine.wall_clock()
                                             : nanoseconds(times[1]);
                      });
}

long sys_mknodat(int directory, const char* path, unsigned mode) {
  if (S_ISCHR(mode) || S_ISBLK(mode) || S_ISDIR(mode)) return -EPERM;
  auto location = locate_entry(directory, path);
  return create_at(location, mode & S_IFMT ? mode : mode | S_IFREG);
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
  handle(SYS_mknodat, sys_mknodat);
  handle(SYS_mknod, [](Path path, unsigned mode) { return sys_mknodat(AT_FDCWD, path, mode); });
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
    return locate(directory, path, flags).error;
  });
  handle(SYS_chown, [](Path path) { return locate(AT_FDCWD, path).error; });
  handle(SYS_lchown, [](Path path) { return locate_entry(AT_FDCWD, path).error; });
  handle(SYS_fchown, [](int fd) { return locate(fd, "", AT_EMPTY_PATH).error; });
}

}  // namespace logquake::loader
