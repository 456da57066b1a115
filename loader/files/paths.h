// Resolves paths, one component at a time, across the volume and the host's files.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <string>
#include <string_view>

#include "loader/files/volume.h"

namespace logquake::loader {

/// Where a path leads.
struct Location {
  long error = 0;
  bool is_vacant = false;   // only the last component is missing; the error is -ENOENT
  std::string path;         // absolute, without links and dots
  Inode* parent = nullptr;  // both are null for the host's files
  Inode* inode = nullptr;
  struct stat status {};

  bool is_directory() const { return S_ISDIR(status.st_mode); }
  bool can_change_file() const { return inode && inode->is_writable; }
  bool can_change_entry() const { return parent && parent->is_writable; }
  std::string link_target() const;
};

inline std::string working_directory;
inline unsigned creation_mask = 022;

/// Understands AT_FDCWD, AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH.
Location locate(int directory_fd, std::string_view path, int flags = 0);

/// Creates an inode at a vacant location, and updates the location.
long create_at(Location& location, unsigned mode);

/// Keeps the working directory and open directories valid after a directory was renamed.
void follow_rename(const std::string& from, const std::string& to);

/// Reports an attempt to write outside /data and /tmp, and returns -EROFS.
long refuse_write(const Location& location);

}  // namespace logquake::loader
