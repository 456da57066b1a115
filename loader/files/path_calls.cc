// The system calls that open files and ask about them.
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <memory>
#include <utility>

#include "loader/base/calls.h"
#include "loader/files/file.h"
#include "loader/files/overlay.h"
#include "loader/io/pipe.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

long open_location(Location location, int flags) {
  auto file = std::make_unique<File>(std::move(location));
  if (const long error = file->open_error()) return error;
  return add_descriptor(std::move(file), flags);
}

long open_unnamed(unsigned mode, int flags, Storage storage) {
  auto* inode = new_inode(S_IFREG | (mode & ALLPERMS), storage);
  return inode ? open_location({.inode = inode, .storage = Storage::memory}, flags) : volume_full();
}

long open_special_file(const Location& location, int flags) {
  if (location.description) return share_description(*location.description, flags);
  if (S_ISCHR(location.inode->mode)) return open_device(location.inode->device, flags);
  return S_ISFIFO(location.inode->mode) ? open_fifo(*location.inode, flags) : -ENXIO;
}

long sys_openat(int directory, const char* path, int flags, unsigned mode) {
  const bool must_be_new = (flags & O_CREAT) && (flags & O_EXCL);
  auto location =
      locate(directory, path, must_be_new || (flags & O_NOFOLLOW) ? AT_SYMLINK_NOFOLLOW : 0);
  if (must_be_new || ((flags & O_CREAT) && location.is_vacant))
    location.error = create_at(location, S_IFREG | (mode & ALLPERMS));
  if (location.error != 0) return location.error;
  if ((flags & O_DIRECTORY) && !location.is_directory()) return -ENOTDIR;
  if ((flags & O_PATH) && !location.description)
    return open_location(std::move(location), flags & O_CLOEXEC);
  if (S_ISLNK(location.status.st_mode)) return -ELOOP;
  if ((flags & O_TMPFILE) == O_TMPFILE) return open_unnamed(mode, flags, location.storage);
  const bool is_ordinary = S_ISREG(location.status.st_mode) || location.is_directory();
  if (!is_ordinary && (location.inode || location.description))
    return open_special_file(location, flags);
  if (is_ordinary && (flags & (O_ACCMODE | O_TRUNC))) {
    if (location.is_directory()) return -EISDIR;
    // In a volume, a power loss may undo the truncation, and bring the contents back.
    const bool needs_contents = !(flags & O_TRUNC) || location.storage == Storage::volume;
    if (const long error = copy_up(location, needs_contents)) return error;
    if (flags & O_TRUNC) File(location).resize(0);
  }
  return open_location(std::move(location), flags);
}

long sys_fstatat(int directory, const char* path, struct stat* status, int flags) {
  const auto location = locate(directory, path, flags);
  if (location.error == 0) *status = location.status;
  return location.error;
}

long sys_faccessat(int directory, const char* path, int mode, int flags) {
  const auto location = locate(directory, path, flags);
  if (location.error != 0) return location.error;
  if ((mode & W_OK) && location.is_generated) return -EROFS;
  return (mode & X_OK) && !(location.status.st_mode & 0111) ? -EACCES : 0;
}

long sys_readlinkat(int directory, const char* path, char* to, unsigned size) {
  const auto location = locate(directory, path, AT_SYMLINK_NOFOLLOW);
  if (location.error != 0) return location.error;
  if (!S_ISLNK(location.status.st_mode)) return -EINVAL;
  return location.link_target().copy(to, size);
}

long change_directory(const Location& location) {
  if (location.error != 0) return location.error;
  if (!location.is_directory()) return -ENOTDIR;
  own_process().working_directory = location.path;
  return 0;
}

long sys_getcwd(char* to, std::size_t size) {
  const auto& working_directory = own_process().working_directory;
  if (size <= working_directory.size()) return -ERANGE;
  to[working_directory.copy(to, size)] = '\0';
  return std::ssize(working_directory) + 1;
}

long describe_file_system(const Location& location, struct statfs* to) {
  constexpr unsigned blocks = 1 << 22;
  *to = {.f_type = location.is_generated ? PROC_SUPER_MAGIC
                   : location.inode && location.inode->storage == Storage::memory
                       ? TMPFS_MAGIC
                       : EXT4_SUPER_MAGIC,
         .f_bsize = page_bytes,
         .f_blocks = blocks,
         .f_bfree = blocks / 2,
         .f_bavail = blocks / 2,
         .f_files = blocks,
         .f_ffree = blocks / 2,
         .f_namelen = 255,
         .f_frsize = page_bytes};
  return location.error;
}

}  // namespace

void install_path_calls() {
  const auto handle_free = [](int number, auto function) { handle(number, function, Cost::free); };
  handle_free(SYS_openat, sys_openat);
  handle_free(SYS_open, [](const char* path, int flags, unsigned mode) {
    return sys_openat(AT_FDCWD, path, flags, mode);
  });
  handle_free(SYS_creat, [](const char* path, unsigned mode) {
    return sys_openat(AT_FDCWD, path, O_CREAT | O_WRONLY | O_TRUNC, mode);
  });
  handle_free(SYS_memfd_create, [](const char*, int flags) {
    return open_unnamed(0777, O_RDWR | (flags & MFD_CLOEXEC ? O_CLOEXEC : 0), Storage::memory);
  });
  handle_free(SYS_newfstatat, sys_fstatat);
  handle_free(SYS_stat,
              [](const char* path, struct stat* to) { return sys_fstatat(AT_FDCWD, path, to, 0); });
  handle_free(SYS_lstat, [](const char* path, struct stat* to) {
    return sys_fstatat(AT_FDCWD, path, to, AT_SYMLINK_NOFOLLOW);
  });
  handle_free(SYS_fstat,
              [](int fd, struct stat* to) { return sys_fstatat(fd, "", to, AT_EMPTY_PATH); });
  handle_free(SYS_faccessat2, sys_faccessat);
  handle_free(SYS_faccessat, [](int directory, const char* path, int mode) {
    return sys_faccessat(directory, path, mode, 0);
  });
  handle_free(SYS_access,
              [](const char* path, int mode) { return sys_faccessat(AT_FDCWD, path, mode, 0); });
  handle_free(SYS_readlinkat, sys_readlinkat);
  handle_free(SYS_readlink, [](const char* path, char* to, unsigned size) {
    return sys_readlinkat(AT_FDCWD, path, to, size);
  });
  handle_free(SYS_chdir, [](const char* path) { return change_directory(locate(AT_FDCWD, path)); });
  handle_free(SYS_fchdir, [](int fd) { return change_directory(locate(fd, "", AT_EMPTY_PATH)); });
  handle_free(SYS_getcwd, sys_getcwd);
  handle_free(SYS_statfs, [](const char* path, struct statfs* to) {
    return describe_file_system(locate(AT_FDCWD, path), to);
  });
  handle_free(SYS_fstatfs, [](int fd, struct statfs* to) {
    return describe_file_system(locate(fd, "", AT_EMPTY_PATH), to);
  });
  handle_free(SYS_umask, [](unsigned mask) {
    return std::exchange(own_process().creation_mask, mask & ACCESSPERMS);
  });
  for (int call = SYS_setxattr; call <= SYS_fremovexattr; ++call)
    handle_free(call, [] { return -EOPNOTSUPP; });
}

}  // namespace logquake::loader
