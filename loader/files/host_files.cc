#include "loader/files/host_files.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <ctime>
#include <string>
#include <string_view>
#include <vector>

#include "loader/base/host.h"
#include "loader/base/machine.h"
#include "loader/base/text.h"

namespace logquake::loader {
namespace {

struct KnownDirectory {
  std::uint64_t path_hash = 0;
  mode_t mode = 0;
};
std::array<KnownDirectory, 256> known_directories;

// Resolving a path visits each of its directories, which makes up most of a runtime's lstat calls. Of a directory, the program sees only the mode.
long cached_lstat(const std::string& path, std::uint64_t path_hash, struct stat& status) {
  auto& known = known_directories[path_hash % known_directories.size()];
  if (known.path_hash == path_hash) {
    status.st_mode = known.mode;
    return 0;
  }
  if (const long error = host(SYS_lstat, path.c_str(), &status)) return error;
  if (S_ISDIR(status.st_mode)) known = {path_hash, status.st_mode};
  return 0;
}

bool is_in_image(std::string_view path) {
  return !image_root.empty() && is_within(path, image_root);
}

// A run must not depend on where the cache is. The last bit keeps an image's file apart from a mounted one.
ino_t host_identity(std::string_view path) {
  return is_in_image(path) ? identity_of(path.substr(image_root.size())) ^ 1 : identity_of(path);
}

bool host_file_exists(const std::string& path) {
  struct stat ignored {};
  return host_status(path, ignored) == 0;
}

// A package of the program may have the name `store` too.
bool is_run_store(const std::string& path) {
  if (!host_file_exists(path + "/")) return false;
  const auto files = list_host_directory(path);
  return files.empty() ||
         (host_file_exists(path + "/latest") &&
          std::ranges::none_of(files, [](const auto& file) { return file.name.ends_with(".py"); }));
}

bool is_generated(const std::string& directory, const dirent64& entry) {
  if ((entry.d_type != DT_DIR && entry.d_type != DT_UNKNOWN) || is_in_image(directory))
    return false;
  const std::string_view name = entry.d_name;
  const auto path = directory + "/" + entry.d_name;
  if (name == "__pycache__" || name == ".pytest_cache") return true;
  if (name == "store") return is_run_store(path);
  // The output of a run or a hunt.
  return std::ranges::any_of(std::array{"/hunt.jsonl", "/trace.jsonl", "/.logquake-work"},
                             [&](const char* marker) { return host_file_exists(path + marker); });
}

}  // namespace

ino_t identity_of(std::string_view path) {
  std::uint64_t hash = 0xcbf29ce484222325;  // FNV-1a
  for (const char letter : path) hash = (hash ^ static_cast<unsigned char>(letter)) * 0x100000001b3;
  return hash >> 8;
}

long host_status(const std::string& path, struct stat& status) {
  struct stat real {};
  const auto identity = host_identity(path);
  if (const long error = cached_lstat(path, identity, real)) return error;
  // Files keep their time, because Python checks its bytecode caches against it.
  const timespec time{S_ISDIR(real.st_mode) ? 1'700'000'000 : real.st_mtim.tv_sec, 0};
  const long size = S_ISDIR(real.st_mode) ? page_bytes : real.st_size;
  status = {.st_dev = 1,
            .st_ino = identity,
            .st_nlink = 1,
            .st_mode = real.st_mode,
            .st_uid = user_id,
            .st_gid = user_id,
            .st_size = size,
            .st_blksize = page_bytes,
            .st_blocks = page_ceiling(size) / 512,
            .st_atim = time,
            .st_mtim = time,
            .st_ctim = time};
  return 0;
}

std::vector<ListedFile> list_host_directory(const std::string& path) {
  std::vector<ListedFile> files;
  std::vector<char> buffer(1 << 15);
  const long host_fd = host(SYS_open, path.c_str(), O_RDONLY);
  for (long size = 0; (size = host(SYS_getdents64, host_fd, buffer.data(), buffer.size())) > 0;) {
    for (long at = 0; at < size;) {
      const auto& entry = *word_cast<const dirent64*>(&buffer[at]);
      const std::string_view name = entry.d_name;
      if (name != "." && name != ".." && !is_generated(path, entry))
        files.push_back({entry.d_name, entry.d_type, host_identity(child_path(path, name))});
      at += entry.d_reclen;
    }
  }
  host(SYS_close, host_fd);
  return files;
}

}  // namespace logquake::loader
