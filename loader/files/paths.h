// Resolves paths, one component at a time. The machine's own files lie over the host's, as a container's lie over its image.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <string>
#include <string_view>
#include <vector>

#include "loader/files/host_files.h"
#include "loader/files/volume.h"
#include "loader/io/descriptors.h"

namespace logquake::loader {

/// Where a path leads.
struct Location {
  long error = 0;
  bool is_vacant = false;   // only the last component is missing; the error is -ENOENT
  std::string path{};       // absolute, without links and dots
  std::string host_path{};  // of a host's file, or of the host's directory below `inode`
  Inode* inode = nullptr;   // null for a host's file and for a generated one
  Storage storage = Storage::container;  // of the file, or of one that is created here
  Description* description = nullptr;    // of a descriptor that is no file
  bool is_generated = false;             // in /proc or /sys
  std::string text{};                    // of a generated file
  struct stat status {};

  bool is_directory() const { return S_ISDIR(status.st_mode); }
  std::string link_target() const;
};

inline Inode* root_directory = nullptr;

/// Understands AT_FDCWD, AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH.
Location locate(int directory_fd, std::string_view path, int flags = 0);

/// Sorted by name, without "." and "..".
std::vector<ListedFile> list_directory(const Location& directory);

}  // namespace logquake::loader
