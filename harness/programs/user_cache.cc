#include "harness/programs/user_cache.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <string>

#include "sim/base/format.h"

namespace logquake::scenario {

namespace fs = std::filesystem;

std::vector<fs::path> cache_folders() {
  std::vector<fs::path> folders;
  const auto add = [&folders](const char* variable, const std::string& below) {
    const char* value = std::getenv(variable);
    if (value != nullptr && *value == '/') folders.push_back(fs::path(value) / below);
  };
  const auto own = format("logquake-{}", ::geteuid());
  add("XDG_CACHE_HOME", "logquake");
  add("HOME", ".cache/logquake");
  add("TMPDIR", own);
  for (const char* shared : {"/tmp", "/dev/shm"}) folders.push_back(fs::path(shared) / own);
  return folders;
}

// Another user could prepare a folder in /tmp, and so choose what runs.
bool make_private_folder(const fs::path& folder) {
  std::error_code ignored;
  fs::create_directories(folder.parent_path(), ignored);
  ::mkdir(folder.c_str(), 0700);
  struct stat status {};
  return ::lstat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode) &&
         status.st_uid == ::geteuid() && (status.st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

}  // namespace logquake::scenario
