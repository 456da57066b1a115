// Reading the host's files without seeing what changes from run to run.
#pragma once

#include <sys/stat.h>

#include <string>
#include <string_view>
#include <vector>

namespace logquake::loader {

struct ListedFile {
  std::string name;
  unsigned char type;  // DT_REG and so on
  ino_t identity;
};

/// The host's folder that is the program's /. Empty for a program without an image.
inline std::string_view image_root;

/// An inode number that is derived from a canonical path.
ino_t identity_of(std::string_view path);

/// As lstat(), with an inode number that is derived from the path.
long host_status(const std::string& path, struct stat& status);

/// Leaves out what logquake and Python write next to a program.
std::vector<ListedFile> list_host_directory(const std::string& path);

}  // namespace logquake::loader
