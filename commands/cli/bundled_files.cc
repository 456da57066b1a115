#include "commands/cli/bundled_files.h"

#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <string>

#include "harness/programs/user_cache.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

struct BundledFile {
  std::string_view name;
  std::string_view content;
};

// `cmake -E tar --format=gnutar` wrote it, and every name has fewer than 100 bytes.
std::vector<BundledFile> files_of_bundle(std::string_view tar) {
  constexpr std::size_t block = 512;
  std::vector<BundledFile> files;
  while (tar.size() >= block && tar.front() != '\0') {
    std::size_t size = 0;
    std::from_chars(&tar[124], &tar[135], size, 8);
    if (tar[156] == '0') files.push_back({tar.substr(0, tar.find('\0')), tar.substr(block, size)});
    tar.remove_prefix(block + (size + block - 1) / block * block);
  }
  return files;
}

// A cleaner of /tmp removes single files, and a power loss leaves empty ones.
bool restore_file(const fs::path& path, std::string_view content) {
  std::error_code trouble;
  if (const auto size = fs::file_size(path, trouble); !trouble && (size > 0 || content.empty()))
    return true;
  fs::create_directories(path.parent_path(), trouble);
  // Not named after the process id, which is equal in containers that share a cache.
  auto partial = path.string() + "." + std::string(6, 'X');
  const int file = ::mkstemp(partial.data());
  if (file < 0) return false;
  const bool is_whole = ::write(file, content.data(), content.size()) == std::ssize(content);
  if (::close(file) == 0 && is_whole && ::rename(partial.c_str(), path.c_str()) == 0) return true;
  ::unlink(partial.c_str());
  return false;
}

}  // namespace

Result<fs::path> unpack_bundle(std::string_view tar, const std::vector<fs::path>& folders) {
  const auto files = files_of_bundle(tar);
  std::uint64_t hash = 0;
  for (const auto& [name, content] : files) hash = hash64(content, hash64(name, hash));
  std::string tried;
  for (const auto& folder : folders) {
    const auto root = folder / format("{:016x}", hash);
    const auto restore = [&root](const BundledFile& file) {
      return restore_file(root / file.name, file.content);
    };
    if (make_private_folder(folder) && std::ranges::all_of(files, restore)) return root;
    tried += (tried.empty() ? "" : ", ") + folder.string();
  }
  return Error{ErrorCode::io_error, "none of these folders is private and writable: " + tried};
}

}  // namespace logquake::scenario
