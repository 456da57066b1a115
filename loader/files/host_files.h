// Reading the host's files without seeing what changes from run to run.
#pragma once

#include <sys/stat.h>

#include <string>
#include <vector>

namespace logquake::loader {

struct ListedFile {
  std::string name;
  unsigned char type;  // DT_REG and so on
};

/// As lstat(). The inode number is derived from the path, which must be canonical.
long host_status(const std::string& path, struct stat& status);

/// Leaves out what logquake and Python write next to a program.
std::vector<ListedFile> list_host_directory(long host_fd, const std::string& path);

/// The machine's /tmp and /data cover the host's, except for these entries: the program may be there.
inline constinit std::vector<std::string> exposed_paths;

}  // namespace logquake::loader
