// The tree that a program starts with: /tmp, /dev, /run, the name service's files, mounts and volumes.
#pragma once

#include <string>
#include <string_view>

#include "loader/files/volume.h"

namespace logquake::loader {

/// `mounts` is as in `mounts_argument`. Returns the canonical working directory, which is created if it is missing.
std::string create_system_files(std::string_view mounts, std::string_view working_directory);

/// Shows the host's file of that path in a directory that hides the host's. Null if there is none.
Inode* expose_host_file(Inode& directory, const std::string& path);

/// A file that no fault touches, until the next start.
void add_memory_file(std::string_view path, std::string_view text);

}  // namespace logquake::loader
